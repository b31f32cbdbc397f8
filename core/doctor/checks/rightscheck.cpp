// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"
#include "doctor/rights.h"
#include "operations/inspect/rightsneeded.h"

namespace lockscope {

namespace {

/// A command that nobody who only cares for locks needs.
Words tooMuch() { return { "FLUSHALL" }; }

struct Missing {
    QStringList rights; ///< as ACL SETUSER takes them
    QStringList absent; ///< commands that the server does not have: renamed, or too new for it
    std::optional<Error> refusal; ///< DRYRUN itself was refused
};

Missing missingOf(const NodeAnswers& node, const QList<Words>& commands)
{
    Missing missing;
    for (const Words& command : commands) {
        const Result<KeptReply>& answer = node.answer(dryRun(node, command));
        if (!answer) {
            // A server without DRYRUN tells nothing.
            const QString name = QString::fromLatin1(command.first());
            if (!answer.error().detail.contains(QLatin1StringView("not found")))
                missing.refusal = answer.error();
            else if (!missing.absent.contains(name))
                missing.absent.append(name);
            continue;
        }
        const QString right = rightMissing(command, answer->bytes);
        if (!right.isEmpty() && !missing.rights.contains(right))
            missing.rights.append(right);
    }
    return missing;
}

/// Which of our commands this user may use.
class RightsCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "rights"; }
    [[nodiscard]] QList<Words> needs(const NodeAnswers& node) const override
    {
        QList<Words> wanted { whoAmICommand(), fingerprintCommand(*node.scope().registry) };
        if (!node.answer(whoAmICommand()))
            return wanted;
        wanted.append(dryRun(node, tooMuch()));
        for (const Words& command : observerCommands(node) + optionalCommands(node) + operatorCommands(node))
            wanted.append(dryRun(node, command));
        return wanted;
    }
    void judge(const NodeAnswers& node, FindingList findings) const override
    {
        const Result<KeptReply>& user = node.answer(whoAmICommand());
        if (!user) {
            findings.addUnreadable(DoctorText::tr("Permissions of this user"), whoAmICommand(), user.error());
            return;
        }
        const Missing watching = missingOf(node, observerCommands(node));
        if (watching.refusal) {
            findings.addUnreadable(DoctorText::tr("Permissions of this user"), { "ACL", "DRYRUN" }, *watching.refusal);
            return;
        }
        const QString who = serverText(user->bytes);
        judgeWatching(who, watching.rights, findings);
        judgeOptional(who, missingOf(node, optionalCommands(node)).rights, findings);
        judgeActing(who, missingOf(node, operatorCommands(node)), findings);
        if (const Result<KeptReply>& all = node.answer(dryRun(node, tooMuch())); all && all->bytes == "OK")
            tooPowerful(who, findings);
    }

private:
    static QString grant(const QString& who, const QStringList& rights)
    {
        return QStringLiteral("ACL SETUSER %1 %2").arg(who, rights.join(QLatin1Char(' ')));
    }
    static void judgeWatching(const QString& who, const QStringList& missing, FindingList& findings)
    {
        if (missing.isEmpty()) {
            findings.add(Severity::Ok, DoctorText::tr("This user can watch locks"),
                DoctorText::tr("the permissions of user %1 were checked with ACL DRYRUN").arg(who));
            return;
        }
        Finding& finding
            = findings.add(Severity::Warning, DoctorText::tr("This user lacks the permissions needed to watch locks"),
                DoctorText::tr("user %1 lacks these permissions: %2").arg(who, missing.join(QLatin1Char(' '))));
        finding.why = DoctorText::tr("Without these permissions, Lockscope may miss locks, holders or release events.");
        finding.mend = DoctorText::tr("Grant the missing permissions.");
        finding.commands = { grant(who, missing) };
    }
    static void judgeOptional(const QString& who, const QStringList& missing, FindingList& findings)
    {
        if (missing.isEmpty())
            return;
        Finding& finding = findings.add(Severity::Info, DoctorText::tr("This user lacks optional read permissions"),
            DoctorText::tr("user %1 lacks these permissions: %2").arg(who, missing.join(QLatin1Char(' '))));
        finding.why = DoctorText::tr(
            "Without the client|no-touch permission, reading a key resets its idle time. Without the object|refcount "
            "permission, Lockscope cannot determine the age of a lock whose value is a small integer.");
        finding.mend = DoctorText::tr("Grant the missing permissions.");
        finding.commands = { grant(who, missing) };
    }
    static void judgeActing(const QString& who, const Missing& missing, FindingList& findings)
    {
        if (missing.rights.isEmpty() && missing.absent.isEmpty()) {
            findings.add(Severity::Ok, DoctorText::tr("This user can acquire and release locks"),
                DoctorText::tr("the permissions of user %1 were checked with ACL DRYRUN").arg(who));
            return;
        }
        QStringList evidence;
        if (!missing.rights.isEmpty())
            evidence += DoctorText::tr("user %1 lacks these permissions: %2")
                            .arg(who, missing.rights.join(QLatin1Char(' ')));
        if (!missing.absent.isEmpty())
            evidence += DoctorText::tr("the server does not support %1").arg(missing.absent.join(QStringLiteral(", ")));
        Finding& finding = findings.add(Severity::Info, DoctorText::tr("This user cannot acquire or release locks"),
            evidence.join(QStringLiteral("; ")));
        finding.why = DoctorText::tr("These permissions are not needed to watch locks, but without them you cannot "
                                     "release a stuck lock during an incident.");
        if (missing.rights.isEmpty()) {
            finding.mend = DoctorText::tr("Restore the original command names (rename-command in the configuration "
                                          "file), and restrict access with ACLs instead.");
            return;
        }
        finding.mend
            = DoctorText::tr("Grant the missing permissions only to users who need to acquire or release locks.");
        finding.commands = { grant(who, missing.rights) };
    }
    static void tooPowerful(const QString& who, FindingList& findings)
    {
        Finding& finding = findings.add(Severity::Info,
            DoctorText::tr("This user has more permissions than lock operations require"),
            DoctorText::tr("user %1 can run FLUSHALL").arg(who));
        finding.why = DoctorText::tr("A mistake or a stolen password could wipe out every lock.");
        finding.mend = DoctorText::tr("Use a dedicated user with the 'observer' permissions (to watch locks) or the "
                                      "'operator' permissions (to watch and manage locks). See docs/access-rights.md.");
    }
};

} // namespace

std::unique_ptr<Check> makeRightsCheck() { return std::make_unique<RightsCheck>(); }

} // namespace lockscope
