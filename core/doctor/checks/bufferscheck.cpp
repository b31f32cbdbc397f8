// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/plural.h"
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"
#include "watch/listening/roomrule.h"

namespace lockscope {

namespace {

/// Below this a burst of some ten thousand events cuts a subscriber off.
constexpr qint64 leastLimit = 8'000'000;
/// A soft limit that bears with less for shorter than this is as good as a hard one.
constexpr qint64 leastSeconds = 10;

struct Limits {
    qint64 hard = -1; ///< bytes; 0: none
    qint64 soft = -1;
    qint64 seconds = -1;

    [[nodiscard]] bool isTight() const
    {
        return (hard > 0 && hard < leastLimit) || (soft > 0 && soft < leastLimit && seconds < leastSeconds);
    }
};

/// `… pubsub 33554432 8388608 60`
std::optional<Limits> pubsubLimits(const QByteArray& text)
{
    const QList<QByteArray> words = text.simplified().split(' ');
    const qsizetype at = words.indexOf("pubsub");
    if (at < 0 || at + 3 >= words.size())
        return {};
    return Limits { words.at(at + 1).toLongLong(), words.at(at + 2).toLongLong(), words.at(at + 3).toLongLong() };
}

bool hasRoomForUsualLimits(const ServerFacts& facts)
{
    return facts.memoryLimitBytes <= 0 || subscriberRoomBytes(facts, 0) >= SubscriberLimits().hardBytes;
}

/// How much a subscriber may fall behind before it is cut off.
class BuffersCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "pubsub_buffers"; }
    [[nodiscard]] QList<Words> needs(const NodeAnswers& /*node*/) const override
    {
        return { settingCommand("client-output-buffer-limit"), infoCommand() };
    }
    void judge(const NodeAnswers& node, FindingList findings) const override
    {
        const ServerSetting setting = node.setting("client-output-buffer-limit");
        const std::optional<Limits> limits = setting.value ? pubsubLimits(*setting.value) : std::nullopt;
        if (!limits) {
            findings.addUnreadable(DoctorText::tr("Subscriber buffer limits"),
                settingCommand("client-output-buffer-limit"),
                setting.error.value_or(makeError(ErrorKind::NotSupported)));
            return;
        }
        QString evidence = DoctorText::tr("Pub/Sub output buffer: hard limit %1, soft limit %2 for %3 s")
                               .arg(limitText(limits->hard), limitText(limits->soft))
                               .arg(limits->seconds);
        const qint64 cut = node.infoNumber("client_output_buffer_limit_disconnections", 0);
        if (cut > 0)
            evidence += DoctorText::tr(", %1 clients disconnected since startup", nullptr, pluralCount(cut)).arg(cut);
        judgeLimits(*limits, hasRoomForUsualLimits(node.facts()), cut, evidence, findings);
    }

private:
    static QString limitText(qint64 bytes) { return bytes == 0 ? DoctorText::tr("none") : sizeText(bytes); }
    static void judgeLimits(
        const Limits& limits, bool hasRoom, qint64 cut, const QString& evidence, FindingList& findings)
    {
        // Low limits are what lets a small server keep its subscribers at all.
        const bool isTight = limits.isTight() && hasRoom;
        const bool isEndless = limits.hard == 0 && limits.soft == 0;
        if (!isTight && !isEndless && cut == 0) {
            findings.add(Severity::Ok, DoctorText::tr("Subscriber buffers can absorb short bursts"), evidence);
            return;
        }
        Finding& finding = findings.add(isEndless ? Severity::Info : Severity::Warning,
            isTight         ? DoctorText::tr("Subscriber buffer limits are too low")
                : isEndless ? DoctorText::tr("Stalled subscribers are never disconnected")
                            : DoctorText::tr("Clients were disconnected for reading too slowly"),
            evidence);
        finding.why = isEndless ? DoctorText::tr("A stalled subscriber can fill the server's memory. The server then "
                                                 "rejects new locks or evicts existing ones.")
                                : DoctorText::tr("A disconnected subscriber misses messages, so waiters and monitoring "
                                                 "tools are not notified when a lock is released.");
        finding.mend = DoctorText::tr("Set limits that are high enough to absorb a burst of messages.");
        finding.commands = { QStringLiteral("CONFIG SET client-output-buffer-limit \"pubsub 33554432 8388608 60\"") };
    }
};

} // namespace

std::unique_ptr<Check> makeBuffersCheck() { return std::make_unique<BuffersCheck>(); }

} // namespace lockscope
