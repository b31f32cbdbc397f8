// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/node/silentscripts.h"

#include "assessment/thresholds.h"
#include "trace/effects/commandtable.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <utility>

namespace lockscope {

ScriptErrorCounts failedCallsIn(QByteArrayView info)
{
    static const QRegularExpression row(QStringLiteral(R"(cmdstat_([^:]+):.*rejected_calls=(\d+),failed_calls=(\d+))"));
    ScriptErrorCounts counts;
    for (const QRegularExpressionMatch& match : row.globalMatch(QString::fromLatin1(info))) {
        // MONITOR does not show a rejected script call. Subcommands, such as those of CLIENT, serve connections.
        const QString command = match.captured(1);
        if (command.startsWith(u"eval") || command.startsWith(u"fcall"))
            counts.failedCalls += match.capturedView(3).toLongLong();
        else if (!command.contains(u'|'))
            counts.rejectedSteps += match.capturedView(2).toLongLong();
    }
    return counts;
}

SilentScripts::Script SilentScripts::scriptOf(const MonitorLine& call)
{
    const bool hasText = isMonitorWord(call.name, "eval") || isMonitorWord(call.name, "eval_ro");
    if (!hasText || call.words.empty())
        return call.words.size() > 2 ? Script::Other : Script::Bare;

    const std::string_view text = call.words.front();
    const bool isClipped = text.size() > MonitorParser::longestArgument;
    return isClipped || text.find("call") != std::string_view::npos ? Script::Other : Script::Inert;
}

void SilentScripts::take(const MonitorLine& line, bool isOwn)
{
    const bool isCall = line.verb == MonitorVerb::Script;
    m_calls.own += isCall && isOwn ? 1 : 0;

    const Script previous = std::exchange(m_previous, isCall && !isOwn ? scriptOf(line) : Script::None);
    if (previous == Script::None)
        return;
    if (!isCall && line.client.empty()) {
        ++m_calls.working;
        return;
    }
    ++m_calls.silent;
    m_calls.inert += previous == Script::Inert ? 1 : 0;
    m_calls.bare += previous == Script::Bare ? 1 : 0;
}

void SilentScripts::take(const ScriptErrorCounts& counts)
{
    const Sample now { counts, m_calls };
    m_rises
        += now.commonErrors() > m_latest.commonErrors() && counts.rejectedSteps > m_latest.errors.rejectedSteps ? 1 : 0;

    // CONFIG RESETSTAT makes the earlier samples useless.
    if (!std::exchange(m_hasSamples, true) || counts.failedCalls < m_latest.errors.failedCalls) {
        m_first = now;
        m_rises = 0;
    }
    m_latest = now;
}

qint64 SilentScripts::rejectedSteps() const
{
    // The error replies exclude redirections, and the commands that this process was denied.
    return std::min(
        m_latest.errors.rejectedSteps - m_first.errors.rejectedSteps, m_latest.commonErrors() - m_first.commonErrors());
}

/// A script that has run its commands can fail too: a rate limiter returns an error to refuse a request.
bool SilentScripts::areFailuresSilent(qint64 silent, qint64 failed) const
{
    // The counters are sampled a little earlier or later than the stream is read.
    const auto slackOf = [](qint64 calls) { return calls == 0 ? 0 : 2 + calls / 10; };

    // Each call of Lockscope may have failed.
    const qint64 least = failed - added(&Calls::own);
    if (least <= 0)
        return false;

    const qint64 working = added(&Calls::working);
    const bool exceedsWorking = least > working + slackOf(working);
    const bool hasRejections = rejectedSteps() > 0 && rejectedSteps() <= 2 * silent;

    const qint64 suspects = std::min(silent, added(&Calls::silent) - added(&Calls::inert) - added(&Calls::bare));
    const bool isOneEach
        = suspects > 0 && least <= suspects + slackOf(suspects) && failed >= suspects - slackOf(suspects);
    return exceedsWorking || hasRejections || isOneEach;
}

/// A script that catches its error does not fail, but the server counts the rejection for the command that it tried to
/// run. An error of a client's handshake, or of a command that was executed, is not counted there.
bool SilentScripts::areRejectionsCaught(qint64 silent, bool areAllSilent) const
{
    const qint64 rejected = rejectedSteps();

    // The probes of another Lockscope process raise the counts once.
    const bool doRejectionsRecur = std::min(m_rises, silent) >= threshold::failingSamples;
    // Clients' own commands are rejected too, so beside working scripts, only similar numbers link the two.
    return doRejectionsRecur && 2 * rejected >= silent && (areAllSilent || rejected <= 2 * silent);
}

QString SilentScripts::risenErrorsText(bool areAllSilent) const
{
    const auto addedErrors = [this](const QByteArray& code) {
        return m_latest.errors.byCode.value(code) - m_first.errors.byCode.value(code);
    };

    // A client sends the text of a script after NOSCRIPT, so at most every second of its calls is such a one.
    const qint64 unknownScripts = addedErrors("NOSCRIPT");
    const qint64 calls = added(&Calls::silent);
    if (areAllSilent && unknownScripts >= threshold::failingSamples && 4 * unknownScripts > 3 * calls)
        return QStringLiteral("NOSCRIPT +%1").arg(unknownScripts);

    const qint64 silent = calls - unknownScripts - added(&Calls::inert);
    const qint64 failed = m_latest.errors.failedCalls - m_first.errors.failedCalls - unknownScripts;
    if (silent <= 0 || (!areFailuresSilent(silent, failed) && !areRejectionsCaught(silent, areAllSilent)))
        return {};

    QStringList risen;
    for (auto count = m_latest.errors.byCode.cbegin(); count != m_latest.errors.byCode.cend(); ++count) {
        if (count.key() != "NOSCRIPT" && addedErrors(count.key()) > 0)
            risen += QStringLiteral("%1 +%2").arg(
                QString::fromLatin1(count.key()), QString::number(addedErrors(count.key())));
    }
    // A script can return an error code of its own.
    return risen.isEmpty() ? QStringLiteral("failed_calls +%1").arg(failed - added(&Calls::own))
                           : risen.join(QStringLiteral(", "));
}

std::optional<BlindSpot> SilentScripts::blindSpot(bool areAllSilent) const
{
    if (const QString errors = risenErrorsText(areAllSilent); !errors.isEmpty()) {
        return BlindSpot { BlindSpot::Kind::UnparsedInput,
            QCoreApplication::translate("lockscope::Trace",
                "the MONITOR output contains script calls, but not the commands that the scripts ran, and the server's "
                "error counts rose (%1). Those scripts may fail before their first command, or an ACL may deny that "
                "command. Check ACL LOG and the application's log")
                .arg(errors) };
    }
    if (!areAllSilent)
        return {};
    return BlindSpot { BlindSpot::Kind::UnparsedInput,
        QCoreApplication::translate("lockscope::Trace",
            "the MONITOR output contains script calls, but not the commands that the scripts ran") };
}

} // namespace lockscope
