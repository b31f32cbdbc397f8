// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/plural.h"
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"
#include "errors/diagnosis.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr double almostFull = 0.9;

struct Memory {
    QByteArray policy;
    qint64 limit = -1; ///< bytes; 0: none; -1: not told
    qint64 used = -1;
    qint64 evicted = -1; ///< keys since the start
    qint64 notCounted = 0; ///< of `used`: buffers of replicas and of the append-only file
};

QString evidenceOf(const Memory& memory)
{
    const QString limit = memory.limit < 0 ? DoctorText::tr("not reported")
        : memory.limit == 0                ? DoctorText::tr("none")
                                           : sizeText(memory.limit);
    QString text = DoctorText::tr("maxmemory-policy %1, maxmemory %2").arg(serverText(memory.policy), limit);
    if (memory.used >= 0)
        text += DoctorText::tr(", %1 used").arg(sizeText(memory.used));
    if (memory.evicted > 0)
        text += DoctorText::tr(", %1 keys evicted since startup", nullptr, pluralCount(memory.evicted))
                    .arg(memory.evicted);
    return text;
}

/// Whether the server may throw locks away to make room.
class EvictionCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "eviction"; }
    [[nodiscard]] QList<Words> needs(const NodeAnswers& node) const override
    {
        if (!node.has(infoCommand()) || !node.facts().memoryPolicy.isEmpty())
            return { infoCommand() };
        return { settingCommand("maxmemory-policy"), settingCommand("maxmemory") };
    }
    void judge(const NodeAnswers& node, FindingList findings) const override
    {
        const ServerSetting policy = node.setting("maxmemory-policy");
        Memory memory { node.facts().memoryPolicy, node.facts().memoryLimitBytes, node.facts().memoryUsedBytes,
            node.facts().evictedKeys, node.infoNumber("mem_not_counted_for_evict", 0) };
        if (memory.policy.isEmpty() && policy.value) {
            memory.policy = *policy.value;
            memory.limit = node.setting("maxmemory").value.value_or("-1").toLongLong();
        }
        if (memory.policy.isEmpty())
            findings.addUnreadable(DoctorText::tr("Lock eviction"), settingCommand("maxmemory-policy"),
                policy.error.value_or(makeError(ErrorKind::NotSupported)));
        else if (memory.policy == "noeviction")
            judgeRoom(memory, findings);
        else
            judgeEviction(memory, findings);
    }

private:
    static void judgeEviction(const Memory& memory, FindingList& findings)
    {
        const bool isLimited = memory.limit != 0;
        Finding& finding = findings.add(isLimited ? Severity::Serious : Severity::Warning,
            isLimited ? DoctorText::tr("Locks can be evicted")
                      : DoctorText::tr("Locks could be evicted if a memory limit is set"),
            evidenceOf(memory));
        finding.why = memory.policy.startsWith("volatile-")
            ? DoctorText::tr("When memory is full, this policy evicts keys that have a TTL, including locks. The "
                             "holder is not notified, and another client can acquire the lock.")
            : DoctorText::tr("When memory is full, this policy can evict any key, including locks. The holder is not "
                             "notified, and another client can acquire the lock.");
        finding.mend = DoctorText::tr("Keep locks and caches on separate servers, and configure the lock server to "
                                      "reject writes when its memory is full.");
        finding.commands
            = { QStringLiteral("CONFIG SET maxmemory-policy noeviction"), QStringLiteral("CONFIG REWRITE") };
    }
    static void judgeRoom(const Memory& memory, FindingList& findings)
    {
        // Twice what is needed: a limit below what is in use would refuse everything.
        const QString more = QStringLiteral("CONFIG SET maxmemory %1").arg(std::max(memory.limit, memory.used) * 2);
        if (memory.limit > 0 && memory.used - memory.notCounted > memory.limit) {
            Finding& full = findings.addTrouble(Severity::Serious, makeTrouble(Trouble::OutOfMemory, {}, {}),
                evidenceOf(memory),
                DoctorText::tr("No lock can be acquired (OOM), so all jobs are blocked. Locks can still be released."));
            full.commands.prepend(more);
            return;
        }
        const bool isFull = memory.limit > 0 && double(memory.used) > almostFull * double(memory.limit);
        Finding& finding = findings.add(isFull ? Severity::Warning : Severity::Ok,
            isFull ? DoctorText::tr("Memory is almost full") : DoctorText::tr("Locks are not evicted"),
            evidenceOf(memory));
        if (!isFull)
            return;
        finding.why = DoctorText::tr(
            "When memory is full, attempts to acquire a lock fail (OOM). Locks can still be released.");
        finding.mend = DoctorText::tr("Free up memory, or raise the limit if the machine has memory to spare.");
        finding.commands = { more };
    }
};

} // namespace

std::unique_ptr<Check> makeEvictionCheck() { return std::make_unique<EvictionCheck>(); }

} // namespace lockscope
