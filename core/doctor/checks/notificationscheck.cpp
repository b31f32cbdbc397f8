// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"
#include "locks/status/listentext.h"
#include "watch/listening/notifyflags.h"

namespace lockscope {

namespace {

void reportPolling(const MemoryShortage& shortage, const ServerFacts& facts, FindingList& findings)
{
    Finding& finding = findings.add(Severity::Warning, DoctorText::tr("Lockscope polls this server for lack of memory"),
        memoryShortageText(shortage));
    finding.why = DoctorText::tr("Unless you choose another change detection method, Lockscope misses short holds, and "
                                 "their expiries raise no alert.");
    finding.mend = memoryRemedyText(shortage);

    const QString setting = fittingBufferSetting(shortage);
    const qint64 enoughBytes = std::max(facts.memoryLimitBytes, facts.memoryUsedBytes) + 2 * shortage.needBytes;
    finding.commands
        = { setting.isEmpty() ? QStringLiteral("CONFIG SET maxmemory %1").arg(enoughBytes)
                              : QStringLiteral("CONFIG SET client-output-buffer-limit \"%1\"").arg(setting) };
}

/// Whether the server tells of changes of locks.
class NotificationsCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "notifications"; }
    [[nodiscard]] QList<Words> needs(const NodeAnswers& /*node*/) const override
    {
        return { settingCommand("notify-keyspace-events") };
    }
    void judge(const NodeAnswers& node, FindingList findings) const override
    {
        if (node.memoryShortage)
            reportPolling(*node.memoryShortage, node.facts(), findings);

        const ServerSetting flags = node.setting("notify-keyspace-events");
        if (!flags.value) {
            Finding& finding = findings.addUnreadable(DoctorText::tr("Keyspace notifications"),
                settingCommand("notify-keyspace-events"), flags.error.value_or(makeError(ErrorKind::NotSupported)));
            finding.why = DoctorText::tr("Without notifications, Lockscope uses client tracking or polling and must "
                                         "infer whether a lock expired or was released.");
            finding.mend = DoctorText::tr(
                "Set notify-keyspace-events in the configuration file, or in your provider's console.");
            return;
        }
        const QByteArray classes = neededNotifyClasses(*node.scope().registry, node.scope().families);
        const EventChannels channels = chooseChannels(node.scope().matches, *flags.value);
        const QByteArray needed = withChannels(channels, classes);
        const QByteArray missing = missingNotifyClasses(needed, *flags.value);
        const QString evidence = DoctorText::tr("notify-keyspace-events \"%1\"").arg(serverText(*flags.value));
        if (missing.isEmpty()) {
            if (!node.memoryShortage)
                findings.add(Severity::Ok, DoctorText::tr("The server reports all lock changes"), evidence);
            return;
        }
        Finding& finding = findings.add(Severity::Info, DoctorText::tr("The server does not report lock changes"),
            DoctorText::tr("%1, missing %2").arg(evidence, QString::fromLatin1(missing)));
        finding.why = DoctorText::tr("Your locks work without notifications. However, Lockscope must then infer "
                                     "whether a lock expired or was released, and polling may miss short-lived locks.");
        finding.mend
            = DoctorText::tr("Enable keyspace notifications for lock events. Notifications add a small overhead to "
                             "each write. Save the setting in the configuration file so that it survives a restart.");
        finding.commands = { QStringLiteral("CONFIG SET notify-keyspace-events %1")
                                 .arg(QString::fromLatin1(mergedNotifyFlags(needed, *flags.value))),
            QStringLiteral("CONFIG REWRITE") };
    }
};

} // namespace

std::unique_ptr<Check> makeNotificationsCheck() { return std::make_unique<NotificationsCheck>(); }

} // namespace lockscope
