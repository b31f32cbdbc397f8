// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programadvice.h"

#include "base/lookup.h"
#include "base/text/programtext.h"
#include "lab/model/stresstext.h"

#include <QCryptographicHash>
#include <QRegularExpression>

#include <algorithm>
#include <ranges>

namespace lockscope {

namespace {

constexpr qsizetype lastCommandsShown = 5;
constexpr qsizetype lastCommandWords = 12;
constexpr qsizetype holderLinesShown = 10;

bool isVainAttempt(const ProgramStep& step)
{
    return step.isConditional && !step.keys.isEmpty() && step.after.keys.isEmpty() && step.before.keys.isEmpty();
}

QString stepReplyText(const ProgramStep& step)
{
    const QByteArray& reply = step.reply();
    if (reply.isEmpty())
        return StressText::tr("no reply");
    if (step.hasNilReply())
        return QStringLiteral("nil");
    const bool isPlain = QByteArrayView("+-:#").contains(reply.front());
    if (!isPlain)
        return QStringLiteral("<value>");

    // The error for an unknown command repeats its arguments, and thus the token.
    return QString::fromUtf8(reply.mid(1, reply.indexOf('\r') - 1)).section(QStringLiteral(", with args"), 0, 0);
}

/// A program that cannot reach the address in its own configuration also fails, but needs other advice.
bool hasCrashedBeforeLock(const ProgramTrace& trace)
{
    static const QRegularExpression unreachable(
        QStringLiteral(R"(refused|ECONN|\bconnect(?:ing|ion)?\b|timed out|getaddrinfo|ENOTFOUND\b|no such host|NOAUTH)"
                       R"(|name resolution|service not known|UnknownHost|ConnectionE)"),
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression missingCode(
        QStringLiteral("No module named|ImportError|Cannot find (?:module|package)|NoClassDefFound|LoadError"));
    const auto prints = [&trace](const QRegularExpression& pattern) {
        return std::ranges::any_of(trace.lines,
            [&pattern](const ProgramLine& line) { return !line.isFromTrigger && line.text.contains(pattern); });
    };
    return (!trace.connectedAt && prints(missingCode)) || (trace.exitCode.value_or(0) != 0 && !prints(unreachable));
}

QString adapterAdviceText()
{
    return textForProgram(StressText::tr("To test the lock's code by itself, write an adapter and use --adapter."),
        StressText::tr("To test the lock's code by itself, write an adapter."));
}

/// Null if there is none. A script may only look at a key that a later command writes.
const ProgramStep* findVainAttempt(const ProgramTrace& trace)
{
    QSet<ProgramKey> written;
    for (const ProgramStep& step : trace.steps) {
        if (!step.isConditional && step.hasWritten() && !step.mayRenew.isEmpty())
            written.insert(step.mayRenew.first());
    }

    return findWhere(
        trace.steps, [&](const auto& step) { return isVainAttempt(step) && !written.contains(step.keys[0]); });
}

/// The source of a script that the run has loaded, or else `word` itself.
QByteArray scriptSourceIn(const ProgramTrace& trace, const QByteArray& word)
{
    for (const ProgramStep& step : trace.steps) {
        if (step.name() != "SCRIPT" && step.name() != "EVAL")
            continue;
        const QByteArray source = step.commands.back()->words.value(step.name() == "EVAL" ? 1 : 2);
        if (QCryptographicHash::hash(source, QCryptographicHash::Sha1).toHex() == word)
            return source;
    }
    return word;
}

} // namespace

QString stepWithReplyText(const ProgramStep& step, const ProgramTrace& trace, const ProgramSecrets& secrets)
{
    static const QRegularExpression harmless(
        QStringLiteral(R"(^(?:-?[\d.]{1,7}|[NXEP]X|[EP]XAT|GET|KEEPTTL|IF[A-Z]{2,3})$)"),
        QRegularExpression::CaseInsensitiveOption);

    QStringList commands;
    for (const auto& command : step.commands) {
        const QByteArrayList words = command->words.mid(0, isHousekeeping(command->words) ? 1 : lastCommandWords);
        QStringList parts;
        for (qsizetype i = 0; i < words.size(); ++i) {
            const QString word = QString::fromUtf8(words[i]);
            if (i == 1 && isScriptCall(words.first()))
                parts += u'"' + secrets.shown(QString::fromUtf8(scriptSourceIn(trace, words[i]).simplified())) + u'"';
            else if (i == 0 || step.isKey(words[i]) || word.contains(harmless))
                parts += programKeyText(secrets.masked(word).toUtf8());
            else
                parts += QStringLiteral("<value>");
        }
        commands += parts.join(u' ');
        if (commands.size() == lastCommandWords)
            break;
    }
    return commands.join(QStringLiteral("; ")) + QStringLiteral(" → ") + secrets.shown(stepReplyText(step));
}

bool triesLockInVain(const ProgramTrace& trace) { return findVainAttempt(trace) != nullptr; }

QString missingLockText(const ProgramTrace& trace)
{
    const ProgramStep* const attempt = findVainAttempt(trace);
    if (!attempt && hasCrashedBeforeLock(trace))
        return StressText::tr("The program failed before it acquired a lock, so it was not run again. Fix the error "
                              "that its last output shows.");
    if (const std::optional<UnseenLock> unseen = findUnseenLock(trace); unseen && !attempt)
        return StressText::tr("The lab saw no lock that it can test, so the program was not run again.") + u' '
            + unseenLockText(*unseen);
    if (!attempt && trace.triggeredAt && !trace.exitCode)
        return StressText::tr(
                   "The program acquired no lock after the trigger. Make sure that the trigger fails until the "
                   "service is ready, as curl --fail does, and that its request leads to a lock.")
            + (trace.connectedAt ? QString() : QString(u' ' + missingLockText({})));
    if (!trace.connectedAt)
        return StressText::tr("The program did not connect to the private server.") + u' '
            + StressText::tr("It may be using its real server, so it was not run again. Make it read REDIS_URL, or "
                             "REDIS_HOST and REDIS_PORT, put {url} in its arguments, or use %1.")
                  .arg(textForProgram(QStringLiteral("--redis-port"), StressText::tr("“Redis port”")));

    if (attempt)
        return StressText::tr(
            "The program never acquires %1, even on an empty server. Check its command and the reply.")
            .arg(programKeyText(attempt->keys.first().name));
    return StressText::tr(
        "The private server received commands, but the program acquired no lock there, so it was not run again.");
}

QString unseenLockText(const UnseenLock& lock)
{
    const QString key = programKeyText(lock.key.name);
    if (lock.kind == UnseenLock::Kind::PlainSet)
        return StressText::tr(
            "The program writes %1 with a plain SET, which never refuses a second run. If this key is "
            "the lock, acquire it with SET NX and a unique token, and check the reply.")
            .arg(key);

    const QString limit = lock.kind == UnseenLock::Kind::Hash
        ? StressText::tr(
            "The program reads the hash %1 and then writes it, and the lab cannot test such a lock. If this "
            "key is the lock, two runs can both find it free, so acquire it in one script or with SET NX.")
        : StressText::tr("The program may use the counter %1 as its lock, and the lab cannot see who holds a counter. "
                         "Acquire the lock with SET NX and a unique token instead.");
    return limit.arg(key) + u' ' + adapterAdviceText();
}

QString invisibleLockText()
{
    return StressText::tr(
               "The program printed its work, but the lab saw no lock that it can test. The lab cannot see a "
               "lock that is a counter, a hash that is read and then written, a field of a shared hash, or a "
               "script without declared keys. If the lock is a plain SET, add NX and check the reply.")
        + u' ' + adapterAdviceText();
}

QString unsharedKeysText(const ProgramTrace& second, const QByteArray& key)
{
    const QString text = key.isEmpty()
        ? StressText::tr("No two runs acquired the same key, so the runs never compete for a lock.")
        : StressText::tr("Only one run acquired %1, so the runs never compete for it.").arg(programKeyText(key));
    if (second.acquiredKeys().isEmpty())
        return text;
    return text + u' '
        + StressText::tr("The lab cannot test a key that differs in each run, such as one lock for each job or tick. "
                         "Give every run the same job, for example with a fixed ID in the command or the request.")
        + u' ' + adapterAdviceText();
}

QString sharedOwnerText(const ProgramKey& key, const ProgramConfig& config)
{
    const QString advice = config.trigger.isEmpty()
        ? StressText::tr(
            "If the value names the lock's owner, vary it: start the program with a script that gives each "
            "run its own owner.")
        : textForProgram(StressText::tr("If the value names the lock's owner, vary it: send a different owner in each "
                                        "run, for example with $$ in the trigger."),
            StressText::tr("If the value names the lock's owner, vary it: send a different owner in each run, for "
                           "example with $$ in “Request”."));
    return StressText::tr("Every run writes the same value to %1, so a second run may count as the same holder.")
               .arg(programKeyText(key.name))
        + u' ' + advice;
}

QStringList lastCommandTexts(const ProgramTrace& trace, const ProgramSecrets& secrets)
{
    const ProgramSteps newestFirst(trace.steps.crbegin(), trace.steps.crend());
    ProgramSteps chosen = itemsWhere(newestFirst, isVainAttempt)
        + itemsWhere(newestFirst, [](const ProgramStep& step) { return !step.keys.isEmpty(); });
    if (chosen.isEmpty())
        chosen = itemsWhere(newestFirst, [](const ProgramStep& step) { return step.name() != "CLIENT"; });

    chosen = firstOfEach(chosen, &ProgramStep::shape).mid(0, lastCommandsShown);
    std::ranges::sort(chosen, {}, &ProgramStep::sentAt);
    return chosen
        | std::views::transform([&](const ProgramStep& step) { return stepWithReplyText(step, trace, secrets); })
        | std::ranges::to<QStringList>();
}

QString shortenedHoldText(
    const ProgramTrace& trace, const ProgramKey& key, bool isLock, int serverMiB, const ProgramSecrets& secrets)
{
    constexpr int signaledExit = 128;
    const ProgramHold hold = ProgramHold::of(trace, key);
    const QString name = programKeyText(key.name);

    const auto isOverLimit
        = [](const ProgramStep& step) { return !step.hasSucceeded() && step.reply().contains("OOM "); };
    if (std::ranges::any_of(hold.steps, isOverLimit))
        return StressText::tr("The private server reached its memory limit of %1 MiB while the program held %2. Give "
                              "the program less data.")
            .arg(QString::number(serverMiB), name);
    if (hold.isReleased() || hold.hasOutlivedTtl)
        return {};

    // A service survives the crash of a request.
    const int exitCode = trace.exitCode.value_or(0);
    const auto last = std::find_if(
        hold.steps.crbegin(), hold.steps.crend(), [](const ProgramStep& step) { return !step.keys.isEmpty(); });
    const bool endsWithError = last != hold.steps.crend() && last->reply().startsWith('-');
    if (endsWithError && (exitCode != 0 || trace.triggerEndedAt))
        return StressText::tr(
            "The program crashed while it held %1, so its release was not tested. Its last command failed: %2")
            .arg(name, stepWithReplyText(*last, trace, secrets));

    // A program that has released an enclosing lock in good order leaves this key behind on purpose.
    const auto enclosesHold = [&hold](const ProgramHold& other) {
        return other.acquisition.sentAt() < hold.acquisition.sentAt() || hold.hasMarkerValue();
    };
    const bool mayBeCooldown = std::ranges::any_of(releasedHoldsBeside(trace, key), enclosesHold);
    if (exitCode > signaledExit || (exitCode != 0 && isLock && !mayBeCooldown))
        return StressText::tr("The program crashed with exit code %1 while it held %2, so its release was not tested.")
            .arg(QString::number(exitCode), name);
    return {};
}

void addHolderLines(ProgramReport& report, const QStringList& lines, const ProgramSecrets& secrets)
{
    QList<ProgramHolderLine>& known = report.holderLines;
    const QStringList candidates = lines.mid(0, 10 * holderLinesShown);
    for (const QString& line : candidates) {
        const QString text = secrets.shown(line);
        const QString pattern = workPatternOf(text);
        const bool isUseful = !pattern.isEmpty() && mayShowWork(text) && !onlyReportsLocking(pattern);
        if (isUseful && std::ranges::count(known, text, &ProgramHolderLine::text) == 0)
            known.append({ text, pattern });
    }

    // Any other line about a lock is also less likely to show the work.
    std::stable_partition(
        known.begin(), known.end(), [](const ProgramHolderLine& line) { return !mentionsLock(line.pattern); });
    known = known.mid(0, holderLinesShown);
}

void adviseWork(ProgramReport& report, const ProgramConfig& config)
{
    report.advice = ProgramAdvice::Work;
    if (report.holderLines.isEmpty() || report.holderLines.constFirst().pattern == config.work)
        return;
    report.nextRun = config;
    report.nextRun->work = report.holderLines.constFirst().pattern;
}

void adviseTrigger(ProgramReport& report, const ProgramConfig& config, const ProgramTrace& trace)
{
    if (!config.trigger.isEmpty() || trace.exitCode)
        return;
    report.advice = ProgramAdvice::Trigger;
    report.nextRun = config;
    report.nextRun->trigger
        = isIdleWorker(trace) ? QStringLiteral("./enqueue-job {url}") : QStringLiteral("curl -s localhost:PORT/PATH");
}

bool isIdleWorker(const ProgramTrace& trace)
{
    const auto fetches = [](const ProgramStep& step) { return step.isBlocking() && !step.keys.isEmpty(); };
    const auto getsJob
        = [&](const ProgramStep& step) { return fetches(step) && step.hasSucceeded() && !step.hasNilReply(); };
    return !trace.exitCode && std::ranges::any_of(trace.steps, fetches) && std::ranges::none_of(trace.steps, getsJob);
}

} // namespace lockscope
