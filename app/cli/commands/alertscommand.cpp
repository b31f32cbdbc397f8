// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/hookcommand.h"
#include "alerts/rehearsedlog.h"
#include "base/durationtext.h"
#include "base/text/jsonwriter.h"
#include "cli/commands/alerttexts.h"
#include "cli/commands/commands.h"
#include "cli/commands/hooktest.h"
#include "cli/commands/silencecommand.h"
#include "cli/options/commandtarget.h"
#include "cli/session/pastoptions.h"
#include "cli/session/remoterecorder.h"
#include "cli/session/sharedoptions.h"
#include "recording/recordedcoverage.h"
#include "recording/replay.h"
#include "reports/coveragejson.h"

#include <QFileInfo>

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr int faultyRulesStatus = 2;

void writeRuleFaults(JsonWriter& json, QByteArrayView name, const QList<AlertFileFault>& faults)
{
    json.objects(name, faults, [&json](const AlertFileFault& fault) {
        json.field("line", fault.line);
        json.field("message", fault.message);
    });
}
constexpr qsizetype hooksShown = 5;

/// In JSON, every alert carries the blind spots. Scripts take empty output for an all-clear, so a line without an alert
/// is printed only if the coverage is incomplete.
void writeNotices(Session& session, const QList<Notice>& notices, const Coverage& coverage)
{
    const bool isJson = session.invocation().json;
    const auto cannotTell = [](const Notice& notice) { return notice.state == NoticeState::CannotTell; };
    const QByteArray fields = jsonLine([&](JsonWriter& json) { writeCoverage(json, coverage); });
    if (std::ranges::none_of(notices, cannotTell)) {
        if (isJson && notices.isEmpty() && !coverage.isComplete())
            session.write(fields);
        if (session.invocation().quiet)
            session.noteCoverage(coverage);
    }
    for (const Notice& notice : notices) {
        const QByteArray output = noticeOutput(notice, isJson);
        session.writeReport(
            isJson && !coverage.blindSpots().isEmpty() ? QByteArray(output.chopped(2) + ',' + fields.mid(1)) : output);
    }
}

class AlertsCommand final : public Command {
public:
    AlertsCommand();
    [[nodiscard]] QString moreHelp() const override;
    [[nodiscard]] Status check() override;
    [[nodiscard]] QStringList missing() const override;
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    [[nodiscard]] Result<int> show(Session& session) const;
    [[nodiscard]] Result<int> checkRules(Session& session) const;
    [[nodiscard]] Result<int> testHook(Session& session) const;
    [[nodiscard]] Result<int> rehearse(Session& session) const;
    [[nodiscard]] Result<int> silence(Session& session) const;
    [[nodiscard]] Result<AlertFileContents> readRules() const;

    QString m_rulesFile;
    QString m_recording;
    QString m_testedHook;
    bool m_checks = false;
    bool m_rehearses = false;
    bool m_silences = false;
    std::optional<Milliseconds> m_for;
    std::optional<qint64> m_since;
    std::optional<qint64> m_until;
};

AlertsCommand::AlertsCommand()
    : Command({ "alerts", CommandGroup::Past, Argument::Own, "[silence MATCH]",
        Cli::tr("show current alerts, check rules, and manage silences"),
        { { QStringLiteral("lockscope-cli alerts"), Cli::tr("show firing, pending and recently resolved alerts") },
            { QStringLiteral("lockscope-cli alerts --check"), Cli::tr("check alerts.conf for errors") },
            { QStringLiteral("lockscope-cli alerts --rehearse --since 12h"),
                Cli::tr("show which alerts would have fired last night under the current rules") },
            { QStringLiteral("lockscope-cli alerts silence 'orders:*' --for 2h --reason \"migration\""),
                Cli::tr("silence alerts for these locks for two hours") } } })
{
    add({ "check", "", Cli::tr("check the rules for errors"), flag(m_checks) });
    add({ "test-hook", "NAME", Cli::tr("send a test alert through this hook, followed by a 'resolved' notification"),
        text(m_testedHook) });
    add({ "rehearse", "", Cli::tr("evaluate the rules against a recording instead of the server"), flag(m_rehearses) });
    add(rulesOption(m_rulesFile));
    add(recordingOption(m_recording));
    add({ "since", "WHEN", Cli::tr("start time for --rehearse"), moment(m_since) });
    add({ "until", "WHEN", Cli::tr("end time for --rehearse"), moment(m_until) });
    add({ "for", "TIME", Cli::tr("duration of the silence (in seconds if no unit is given); 0 removes the silence"),
        duration(m_for, { Milliseconds(1000) }) });
    add({ "dry-run", "", Cli::tr("preview which locks the silence would match, without creating it"),
        flag(invocation().dryRun) });
    add(reasonOption(invocation()));
}

QString AlertsCommand::moreHelp() const
{
    const QString folder = bundledHookFolder();
    QString text = Cli::tr("\nTo send alerts to a webhook, add these lines to\n%1:\n").arg(standardAlertFile())
        + QStringLiteral("  [hook team]\n  command = webhook https://example.org/locks\n")
        + Cli::tr("Then test the hook, and start the recorder, which evaluates the rules:\n")
        + QStringLiteral("  lockscope-cli alerts --test-hook team\n  lockscope-cli record --alerts\n");
    if (!folder.isEmpty())
        text += Cli::tr("\nThe bundled hooks are webhook, slack, pagerduty, alertmanager and mail. Each has\n"
                        "--help. If a program in PATH has the same name, give the hook's full path in\n%1\n")
                    .arg(folder);
    return text;
}

Status AlertsCommand::check()
{
    QStringList& arguments = invocation().arguments;
    m_silences = arguments.value(0) == QLatin1StringView("silence");
    if (!m_silences && !arguments.isEmpty())
        return usage(Cli::tr("unexpected argument '%1'").arg(arguments.first()));
    if (!m_testedHook.isEmpty() && (m_silences || m_checks || m_rehearses))
        return usage(Cli::tr("--test-hook cannot be combined with --check, --rehearse or silence"));
    if (!m_silences)
        return {};
    arguments.removeFirst();
    if (invocation().dryRun)
        m_for = m_for.value_or(Milliseconds(1));
    return {};
}

QStringList AlertsCommand::missing() const
{
    QStringList names;
    if (!m_silences)
        return names;
    if (invocation().arguments.value(0).trimmed().isEmpty())
        names += Cli::tr("a MATCH after silence (a rule name, or a filter such as 'orders:*')");
    if (!m_for)
        names += QStringLiteral("--for TIME");
    if (m_for != Milliseconds(0) && !invocation().dryRun && invocation().reason.isEmpty())
        names += QStringLiteral("--reason TEXT");
    return names;
}

Result<AlertFileContents> AlertsCommand::readRules() const
{
    const QString path = rulesFile(m_rulesFile);
    const Result<std::optional<QByteArray>> text = readAlertFile(path);
    if (!text)
        return fail(text.error());
    if (!m_rulesFile.isEmpty() && !text->has_value())
        return fail(ErrorKind::Unreadable, Cli::tr("%1: no such file").arg(path));
    return parseAlertFile(text->value_or(QByteArray()));
}

Result<int> AlertsCommand::checkRules(Session& session) const
{
    const Result<AlertFileContents> contents = readRules();
    if (!contents)
        return fail(contents.error());
    const QString path = rulesFile(m_rulesFile);
    const QList<AlertFileFault> errors = contents->faults + missingHookPrograms(contents->hooks);
    const auto on = std::ranges::count_if(contents->rules, &AlertRule::isOn);
    if (invocation().json) {
        session.write(jsonLine([&](JsonWriter& json) {
            json.field("file", path);
            json.field("enabled_rules", qint64(on));
            json.field("hooks", qint64(contents->hooks.size()));
            writeRuleFaults(json, "faults", errors);
            writeRuleFaults(json, "doubts", contents->doubts);
        }));
    }
    for (const AlertFileFault& fault : errors + contents->doubts)
        session.complain(faultText(fault, path));
    if (!errors.isEmpty())
        return faultyRulesStatus;
    if (invocation().json)
        return 0;
    session.note(Cli::tr("%1 has no errors (enabled rules: %2, hooks: %3)")
                     .arg(path, QString::number(on), QString::number(contents->hooks.size())));
    return 0;
}

Result<int> AlertsCommand::testHook(Session& session) const
{
    const Result<AlertFileContents> contents = readRules();
    if (!contents)
        return fail(contents.error());
    if (!contents->isUsable)
        return fail(ErrorKind::Usage, faultText(contents->faults.first(), rulesFile(m_rulesFile)));
    if (contents->hooks.isEmpty())
        return usage(Cli::tr("no hooks are defined in %1").arg(rulesFile(m_rulesFile)));
    return runHookTest(session, contents->hooks, m_testedHook);
}

Result<int> AlertsCommand::show(Session& session) const
{
    const std::optional<RecorderClient::Alerts> shared = session.recorder().alerts();
    Result<AlertState> state = shared ? shared->state : readAlertState(alertFiles(invocation()));
    if (!state)
        return fail(state.error());
    if (!shared && !state->isWatched) {
        if (const Result<AlertState> window = readAlertState(alertFiles(invocation()).ofWindow());
            window && window->isWatched) {
            state = window;
            session.note(Cli::tr("no recorder is running. An open Lockscope window is evaluating the alert rules but "
                                 "does not run hooks"));
        }
    }
    const qint64 nowMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
    const QList<Notice> notices = presentNotices(*state, nowMs, commandTarget(invocation()));
    const Coverage coverage = state->isCurrent(nowMs)
        ? state->remarks.coverage
        : Coverage({ BlindSpot::Kind::NotRecorded, Cli::tr("the alert rules are not being evaluated") });
    writeNotices(session, notices, coverage);
    const QStringList remarks = state->isCurrent(nowMs) ? state->remarks.lines : QStringList();
    for (const QString& remark : remarks)
        session.note(remark);
    for (const QStringList all = shared ? session.recorder().client()->troubles() : QStringList();
         const QString& trouble : all)
        session.complain(trouble);
    if (invocation().json)
        return 0;
    const Result<QList<Silence>> silences = shared ? shared->silences : readSilences(alertFiles(invocation()), nowMs);
    if (!silences)
        return fail(silences.error());
    for (const Silence& silence : *silences)
        session.note(Cli::tr("silenced until %1: %2 (reason: %3; set by %4)")
                         .arg(wallTimeText(silence.untilMs), silence.match, silence.reason, silence.by));
    for (const HookRun& run : state->runs.last(std::min(state->runs.size(), hooksShown))) {
        if (!run.hasSucceeded)
            session.complain(hookText(run));
    }
    if (notices.isEmpty() && !coverage.isComplete())
        session.note(Cli::tr("No alerts are firing, but the rules were evaluated for only some of the locks on %1.")
                         .arg(state->server));
    else if (notices.isEmpty())
        session.note(Cli::tr("No alerts for %1 as of %2.").arg(state->server, wallTimeText(state->savedMs)));
    return 0;
}

Coverage rehearsedCoverage(Recording& recording, qint64 sinceMs, qint64 untilMs)
{
    HistoryQuery period;
    period.key = QByteArray(); // matches no lock, so only the coverage is read
    period.sinceMs = sinceMs;
    period.untilMs = untilMs;
    return coverageOf(historyOf(recording, period), period);
}

Result<int> AlertsCommand::rehearse(Session& session) const
{
    const Result<AlertFileContents> contents = readRules();
    if (!contents)
        return fail(contents.error());
    if (!contents->faults.isEmpty())
        return fail(ErrorKind::Usage, faultText(contents->faults.first(), rulesFile(m_rulesFile)));
    Result<Recording> recording = openRecording(session, m_recording, m_since, m_until);
    if (!recording)
        return fail(recording.error());
    const Replay* source = nullptr;
    AlertSetting setting = alertSetting(invocation());
    setting.fenceOf = [&source](const QByteArray& token) -> std::optional<qint64> {
        const RecordedHolder* holder = source->holderOf(token);
        return holder ? holder->fence : std::nullopt;
    };
    AlertJudge judge(std::move(setting));
    qint64 told = 0;
    const auto tell = [&](const QList<Notice>& notices) {
        for (const Notice& notice : notices) {
            told += notice.state == NoticeState::Firing ? 1 : 0;
            session.writeReport(noticeOutput(notice, invocation().json));
        }
    };
    bool hasBegun = false;
    SteadyTime looked {};
    RehearsedLog log;
    const auto passTime = [&](qint64 untilMs) {
        // Time goes on whatever the judge wants, and nobody runs an event loop that would hear a signal.
        while (hasBegun && !session.hearsSignal()) {
            const SteadyTime next = std::max(std::min(judge.nextLook(), log.nextReport()), looked + Milliseconds(1));
            if (next >= pastTime(untilMs))
                return;
            const AlertMoment moment { next, pastMs(next) };
            tell(next >= log.nextReport() ? judge.take(log.report(moment), moment) : judge.look(moment));
            looked = next;
        }
    };
    const qint64 untilMs = m_until.value_or(std::numeric_limits<qint64>::max());
    Replay replay(m_since.value_or(0), [&](const LockDelta& delta, qint64 atMs) {
        if (!std::exchange(hasBegun, true))
            judge.setRules(contents->rules, { pastTime(atMs), atMs });
        passTime(atMs);
        log.take(delta, judge.locks(), { pastTime(atMs), atMs });
        tell(judge.take(delta, { pastTime(atMs), atMs }));
        return !session.outputClosed();
    });
    source = &replay;
    const qint64 knownMs = replay.run(*recording, untilMs);
    passTime(std::min(knownMs, untilMs));
    if (!hasBegun) {
        session.complain(Cli::tr("nothing was recorded at that time"));
        return session.exitStatus(0);
    }
    session.noteCoverage(rehearsedCoverage(*recording, m_since.value_or(0), untilMs));
    session.note(Cli::tr("alerts that would have fired by %1: %2").arg(wallTimeText(knownMs)).arg(told));
    return session.exitStatus(0);
}

Result<int> AlertsCommand::silence(Session& session) const
{
    // A damaged rules file must not keep anybody from silencing an alert.
    const Result<AlertFileContents> contents = readRules();
    return runSilence(session, *m_for, contents ? contents->rules : shippedAlertRules());
}

Result<int> AlertsCommand::run(Session& session)
{
    if (m_silences)
        return silence(session);
    if (!m_testedHook.isEmpty())
        return testHook(session);
    if (m_checks)
        return checkRules(session);
    return m_rehearses ? rehearse(session) : show(session);
}

} // namespace

CommandPointer makeAlertsCommand() { return std::make_unique<AlertsCommand>(); }

} // namespace lockscope::cli
