// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/normalgroup.h"

#include "assessment/advice/fittingrole.h"
#include "base/files/savefile.h"
#include "families/familyfilewatcher.h"
#include "families/suggestedgroup.h"
#include "problemlines/decisionfacts.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace lockscope {

namespace {

struct NormalGroupText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Monitor)
};

Result<QByteArray> familiesTextOf(const QString& file)
{
    return readFamilyFile(file).transform(
        [](const std::optional<QByteArray>& text) { return text.value_or(QByteArray()); });
}

QByteArray withGroupSection(const QByteArray& text, const QByteArray& section)
{
    return text + (text.isEmpty() ? "" : text.endsWith('\n') ? "\n" : "\n\n") + section + '\n';
}

/// A file with errors is not loaded, so the new section would have no effect.
Status checkFamiliesText(const QByteArray& text, const QString& file)
{
    const QString name = QFileInfo(file).fileName();
    const QList<FamilyFileFault> faults = parseFamilyFile(text, name).faults;
    if (faults.isEmpty())
        return {};
    return fail(ErrorKind::Usage,
        QStringLiteral("%1:%2: %3").arg(name, QString::number(faults.first().line), faults.first().message));
}

template <typename Edit> Status editFamiliesFile(const QString& file, Edit edit)
{
    FileLock lock(file);
    return makeFolderOf(file)
        .and_then([&] { return lock.take(std::chrono::seconds(1)); })
        .and_then([&] { return familiesTextOf(file); })
        .and_then(edit)
        .and_then([&](const QByteArray& text) { return saveFile(file, text); });
}

std::optional<LockRole> roleExplainingLead(const Lead& lead)
{
    using enum LeadCause;
    if (lead.cause == Standbys)
        return LockRole::Leader;
    if (lead.cause == SilentHold || lead.cause == ManySilentHolds || lead.cause == RefusingHold)
        return lead.ttlMs >= 0 ? LockRole::Throttle : LockRole::QueuedJob;
    return lead.cause == Expiries && lead.count == lead.total ? std::optional(LockRole::Throttle) : std::nullopt;
}

} // namespace

std::optional<LockRole> preselectedRole(const QByteArray& key, LockRole likely, const ProblemReport& report)
{
    std::optional<LockRole> role = likely;
    if (likely == LockRole::Mutex) {
        const auto group = std::ranges::find_if(report.groups, [pattern = groupPatternOf(key)](const auto& one) {
            return one.glob == pattern && one.result == GroupResult::Unverified;
        });
        role = group == report.groups.end() ? std::nullopt : roleExplainingLead(group->lead);
    }
    return role && roleContradiction(key, *role, report).isEmpty() ? role : std::nullopt;
}

std::optional<LockRole> normalRoleOf(const Problem& problem)
{
    if (problem.kind != ProblemKind::Blocking || problem.hasEnded() || problem.locks.empty())
        return {};
    const LockRecord& lock = *problem.locks.front();
    if (!knownRoleOf(lock.key, lock.family).pattern.isEmpty())
        return {};
    const LockRole role = problem.verdict.mayStillRenew() ? LockRole::Leader
        : lock.hasDeadline()                              ? LockRole::Throttle
                                                          : LockRole::QueuedJob;
    return isRolePossible(role, problem) ? std::optional(role) : std::nullopt;
}

Result<QByteArray> proposeGroup(const QString& file, const QByteArray& key, LockRole role)
{
    if (!knownRoleOf(key, FamilyId::None).pattern.isEmpty()) {
        return fail(ErrorKind::Usage,
            NormalGroupText::tr("this group is already declared; edit its section in Tools › Lock libraries"));
    }
    const Result<QByteArray> text = familiesTextOf(file);
    if (!text)
        return fail(text.error());
    const QByteArray plain = declarationOfKeys({ key }, role).toLatin1();
    if (plain.isEmpty())
        return fail(ErrorKind::Usage, NormalGroupText::tr("this key is too long for a declaration"));
    const qsizetype nameStart = plain.indexOf(' ') + 1;
    const qsizetype nameEnd = plain.indexOf(']');
    const QByteArray stem = plain.sliced(nameStart, nameEnd - nameStart);
    const std::vector<GroupDeclaration> groups = parseFamilyFile(*text, {}).groups;
    constexpr qsizetype longestNumberedStem = 35; // leaves room for the number within the limit of a name
    QByteArray name = stem;
    for (int number = 2; std::ranges::count(groups, name, &GroupDeclaration::name) > 0; ++number)
        name = stem.left(longestNumberedStem) + '-' + QByteArray::number(number);
    const QByteArray section = plain.first(nameStart) + name + plain.sliced(nameEnd);
    return checkFamiliesText(withGroupSection(*text, section), file).transform([&section] {
        return QByteArray(section);
    });
}

Status addGroupSection(const QString& file, const QByteArray& section)
{
    return editFamiliesFile(file, [&](const QByteArray& text) {
        const QByteArray longer = withGroupSection(text, section);
        return checkFamiliesText(longer, file).transform([&longer] { return QByteArray(longer); });
    });
}

Status removeGroupSection(const QString& file, const QByteArray& section)
{
    return editFamiliesFile(file, [&section](QByteArray text) -> Result<QByteArray> {
        const QByteArray lines = section + '\n';
        const qsizetype at = text.lastIndexOf(lines);
        const QByteArray rest = at < 0 ? QByteArray() : text.sliced(at + lines.size()).trimmed();
        // A setting that was added to the section would otherwise join the section before it.
        if (at < 0 || (!rest.isEmpty() && !rest.startsWith('['))) {
            return fail(ErrorKind::Usage,
                NormalGroupText::tr("the declaration has been edited; remove it in Tools › Lock libraries"));
        }
        const qsizetype blank = text.first(at).endsWith("\n\n") ? 1 : 0;
        return text.remove(at - blank, lines.size() + blank);
    });
}

} // namespace lockscope
