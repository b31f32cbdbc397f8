// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/memberplan.h"

#include "base/text/bytetext.h"
#include "base/text/programtext.h"
#include "operations/model/actanswer.h"
#include "operations/model/memberscript.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct MemberPlanText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::ReleaseReview)
};

Error noSelectedMemberError()
{
    return makeError(ErrorKind::Usage,
        textForProgram(MemberPlanText::tr("the key has several members, so pass --expect-token MEMBER for each one to "
                                          "release, or confirm the preview in a terminal without --yes"),
            MemberPlanText::tr("Check the members to release.")));
}

} // namespace

bool hasReleasableMembers(const LockInspection& found)
{
    // The masters of a quorum can differ, and the preview shows only one of them.
    return found.members && found.members->isWhole && found.noLock.isEmpty() && found.nodes.isEmpty()
        && (found.family == FamilyId::None || found.isMarkedCollection);
}

bool needsTypedConsent(const ReleaseCandidate& candidate)
{
    return candidate.mark != KeyMark::Lock && !candidate.found.isMarked;
}

Error unknownCollectionError(const QByteArray& type)
{
    Error error = wrongTypeError(type);
    error.detail = textForProgram(
        MemberPlanText::tr("Lockscope does not recognize this %1 as a lock. To release up to 32 members (40 KiB), pass "
                           "only this KEY to force-release, and either confirm in a terminal or mark the key as a lock "
                           "first. Otherwise, declare its layout in the families file"),
        MemberPlanText::tr("Lockscope does not recognize this %1 as a lock. To release up to 32 members (40 KiB), "
                           "select only this key. Otherwise, declare its layout in the families file"))
                       .arg(displayText(type));
    return error;
}

ReleaseForecast memberForecast(const ReleaseCandidate& candidate, bool isUnattended)
{
    const QByteArrayList selected = candidate.chosen.value_or(QByteArrayList());
    if (isUnattended && needsTypedConsent(candidate))
        return { ReleaseOutcome::Refused, unknownCollectionError(candidate.found.type) };
    if (candidate.look != ReleaseCandidate::Look::Same)
        return { ReleaseOutcome::HolderChanged, newContentError() };
    if (selected.isEmpty())
        return { ReleaseOutcome::Refused, noSelectedMemberError() };
    if (candidate.members->selectedBy(selected).count(true) < selected.size())
        return { ReleaseOutcome::HolderChanged,
            makeError(ErrorKind::Taken, MemberPlanText::tr("the key does not contain every member that you named")) };
    return { ReleaseOutcome::Released };
}

ForceReleaseTarget memberTarget(const ReleaseCandidate& candidate)
{
    ForceReleaseTarget target { candidate.seen.key, candidate.found.family, {} };
    target.place.database = candidate.seen.database;
    target.members = { candidate.members, candidate.chosen.value_or(QByteArrayList()) };
    target.mayBeData = true;
    // A token enters the audit log, announcements and reports, which the members of other keys must not.
    if (candidate.found.isMarkedCollection && target.members.selected.size() == 1) {
        target.expectedToken = target.members.selected.constFirst();
        target.isOneOfSeveral = candidate.members->size > 1;
    }
    return target;
}

} // namespace lockscope
