// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"
#include "errors/diagnosis.h"

namespace lockscope {

namespace {

QString withFsync(const ServerSetting& fsync)
{
    return fsync.value ? DoctorText::tr("appendonly yes, appendfsync %1").arg(serverText(*fsync.value))
                       : DoctorText::tr("appendonly is yes; the server did not report its appendfsync setting");
}

/// Whether a restart forgets locks.
class PersistenceCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "persistence"; }
    [[nodiscard]] QList<Words> needs(const NodeAnswers& /*node*/) const override
    {
        return { infoCommand(), settingCommand("appendonly"), settingCommand("appendfsync"), settingCommand("save"),
            settingCommand("stop-writes-on-bgsave-error") };
    }
    void judge(const NodeAnswers& node, FindingList findings) const override
    {
        judgeRestart(node, findings);
        judgeFailingSave(node, findings);
    }

private:
    static void judgeRestart(const NodeAnswers& node, FindingList& findings)
    {
        QByteArray aof = node.info("aof_enabled");
        const ServerSetting appendOnly = node.setting("appendonly");
        if (aof.isEmpty() && appendOnly.value)
            aof = *appendOnly.value == "yes" ? "1" : "0";
        if (aof.isEmpty())
            findings.addUnreadable(DoctorText::tr("Persistence of locks"), settingCommand("appendonly"),
                appendOnly.error.value_or(makeError(ErrorKind::NotSupported)));
        else if (aof == "1")
            judgeAppendOnly(node, findings);
        else
            judgeNoAppendOnly(node, findings);
    }
    static void judgeAppendOnly(const NodeAnswers& node, FindingList& findings)
    {
        const ServerSetting fsync = node.setting("appendfsync");
        const bool isAlways = fsync.value && *fsync.value == "always";
        // The system's own pace: half a minute, usually.
        const bool isLeftToSystem = fsync.value && *fsync.value == "no";
        const bool isDangerous = isLeftToSystem || (node.scope().isQuorumGroup && !isAlways);
        if (!fsync.value && node.scope().isQuorumGroup && fsync.error) {
            findings.addUnreadable(DoctorText::tr("Persistence of locks"), settingCommand("appendfsync"), *fsync.error);
            return;
        }
        Finding& finding = findings.add(isDangerous ? Severity::Warning : Severity::Ok,
            !isDangerous ? DoctorText::tr("Locks survive a restart")
                : node.scope().isQuorumGroup
                ? DoctorText::tr("Recently acquired Redlock locks may be lost in a power failure")
                : DoctorText::tr("Recently acquired locks may be lost in a power failure"),
            withFsync(fsync));
        if (!isDangerous)
            return;
        if (!node.scope().isQuorumGroup) {
            finding.why = DoctorText::tr(
                "The operating system decides when to flush data to disk, usually within 30 seconds. If a lock is "
                "lost, another client can acquire it while the original holder is still running.");
            finding.mend = DoctorText::tr("Configure the server to sync to disk every second.");
            finding.commands = { QStringLiteral("CONFIG SET appendfsync everysec"), QStringLiteral("CONFIG REWRITE") };
            return;
        }
        finding.why = DoctorText::tr("If a master loses a lock on restart, a second client can reach a quorum and "
                                     "acquire the lock while the first client still holds it.");
        finding.mend = DoctorText::tr("Configure each master to sync every write to disk, or delay the restart of a "
                                      "crashed master until the longest TTL has elapsed.");
        finding.commands = { QStringLiteral("CONFIG SET appendfsync always"), QStringLiteral("CONFIG REWRITE") };
        finding.source = QStringLiteral("https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/");
    }
    static void judgeNoAppendOnly(const NodeAnswers& node, FindingList& findings)
    {
        const ServerSetting save = node.setting("save");
        const bool hasSnapshots = save.value && !save.value->isEmpty();
        Finding& finding = findings.add(node.scope().isQuorumGroup ? Severity::Serious : Severity::Warning,
            DoctorText::tr("Locks are lost on restart"),
            hasSnapshots ? DoctorText::tr("appendonly is off, so only the last snapshot is restored (save %1)")
                               .arg(serverText(*save.value))
                : save.value
                ? DoctorText::tr("appendonly is off and snapshots are disabled, so all data is lost on restart")
                : DoctorText::tr("appendonly is off; the server did not report its snapshot setting"));
        finding.why = node.scope().isQuorumGroup
            ? DoctorText::tr("If a master loses a lock on restart, a second client can reach a quorum and acquire the "
                             "lock while the first client still holds it.")
            : DoctorText::tr("After a server crash, a lock becomes available immediately even though its holder is "
                             "still running, so two clients can hold it at once.");
        finding.mend = DoctorText::tr(
            "Enable the append-only file, or delay the restart of a crashed server until the longest TTL has elapsed.");
        finding.commands = { QStringLiteral("CONFIG SET appendonly yes"),
            node.scope().isQuorumGroup ? QStringLiteral("CONFIG SET appendfsync always")
                                       : QStringLiteral("CONFIG SET appendfsync everysec"),
            QStringLiteral("CONFIG REWRITE") };
        finding.source = QStringLiteral("https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/");
    }
    static void judgeFailingSave(const NodeAnswers& node, FindingList& findings)
    {
        const bool aofFails = node.info("aof_enabled") == "1" && node.info("aof_last_write_status") == "err";
        const ServerSetting stop = node.setting("stop-writes-on-bgsave-error");
        // Without a schedule of snapshots a failed one holds up nobody.
        const bool isScheduled = node.setting("save").value.value_or("scheduled") != "";
        const bool snapshotFails
            = node.info("rdb_last_bgsave_status") == "err" && isScheduled && stop.value.value_or("yes") == "yes";
        if (!aofFails && !snapshotFails)
            return;
        findings.addTrouble(Severity::Serious,
            makeTrouble(aofFails ? Trouble::AppendingFails : Trouble::SavingFails, {}, {}),
            aofFails ? QStringLiteral("aof_last_write_status:err") : QStringLiteral("rdb_last_bgsave_status:err"),
            DoctorText::tr(
                "No lock can be acquired, extended or released until the server can save its data again (MISCONF). "
                "Check the server log for the cause, which is usually a full or read-only disk."));
    }
};

} // namespace

std::unique_ptr<Check> makePersistenceCheck() { return std::make_unique<PersistenceCheck>(); }

} // namespace lockscope
