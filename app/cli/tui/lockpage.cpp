// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/lockpage.h"

#include "base/text/bytetext.h"
#include "cli/output/clitext.h"
#include "cli/output/linebreaks.h"
#include "cli/output/locktext.h"
#include "cli/output/releaseplan.h"
#include "cli/session/terminalprompt.h"
#include "cli/tui/boardcolumns.h"
#include "deployment/search/similarnames.h"
#include "errors/errortext.h"
#include "operations/release/acttext.h"
#include "reports/cautiontext.h"
#include "reports/countertext.h"

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr Milliseconds armedFor { 60'000 };
constexpr int questionCells = 12;
constexpr double batchLocksPerSecond = 10; // as in the window

QList<LockAnswer> counterAnswers(const ReleaseReview& review)
{
    constexpr qsizetype mostShownCounters = 5;
    const CounterNote note = counterNote(review, mostShownCounters);
    if (note.text.isEmpty())
        return {};
    return { { Cli::tr("Counters"), note.text, note.isWarning ? TextStyle::Warning : TextStyle::Plain } };
}

QList<ReleaseCaution> cautionKindsOfPage(const ReleaseReview& review)
{
    QList<ReleaseCaution> cautions;
    for (const ReleaseCaution caution : releaseCautions) {
        if (!review.cautions(caution).isEmpty())
            cautions += caution;
    }
    return cautions;
}

/// One for each kind of caution, however many locks it applies to.
QString cautionParagraphs(const ReleaseReview& review)
{
    QString text;
    for (const ReleaseCaution caution : cautionKindsOfPage(review))
        text += cautionText(caution, review.cautions(caution)) + u'\n';
    return text;
}

QString furtherQuestionText(const ReleaseReview& review, const QList<qsizetype>& written)
{
    const auto isLasting = [&review](qsizetype lock) { return review.keepsBeingWritten(lock); };
    const QString scope = std::ranges::any_of(written, isLasting)
        ? Cli::tr("Your answer also covers later writes, which can be new holds.") + u'\n'
        : QString();
    return scope + writtenHoldsQuestion(review, written);
}

QStringList wrappedLines(const QString& text, int width)
{
    QStringList lines;
    for (const QStringList paragraphs = text.split(u'\n'); const QString& paragraph : paragraphs)
        lines += wrapped(paragraph, width);
    return lines;
}

} // namespace

LockPage::LockPage(Deployment& deployment, const LockRecord& lock, const WatchStatus& status, const LockFilter& filter)
    : m_deployment(&deployment)
    , m_lock(lock)
    , m_key(lock.key)
{
    startRelease(ReleaseSelection::ofRows({ lock }, status, filter, SystemClock::instance().now()).nextBatch());
}

LockPage::LockPage(
    Deployment& deployment, const QList<LockRecord>& locks, const WatchStatus& status, const LockFilter& filter)
    : m_deployment(&deployment)
    , m_batches(ReleaseBatches(ReleaseSelection::ofRows(locks, status, filter, SystemClock::instance().now())))
{
    startRelease(m_batches->next());
}

LockPage::LockPage(Deployment& deployment, const QByteArray& key)
    : m_deployment(&deployment)
    , m_key(key)
    , m_isKeyUnread(true)
{
    startRelease(ReleaseSelection::ofKeys({ { key } }).nextBatch());
}

LockPage::LockPage(const LockRecord& past)
    : m_lock(past)
    , m_key(past.key)
{
}

void LockPage::startRelease(ReleaseReview review)
{
    // The previous batch still records who acquires its locks next.
    if (LockRelease* previous = m_release.release()) {
        previous->disconnect(this);
        previous->setParent(this);
        connect(previous, &LockRelease::over, previous, &QObject::deleteLater);
        previous->leave();
    }
    m_release
        = std::make_unique<LockRelease>(*m_deployment, std::move(review), LockRelease::Options { .isWatched = true });
    connect(m_release.get(), &LockRelease::changed, this, &LockPage::onChanged);
    connect(m_release.get(), &LockRelease::acted, this,
        [this](const QList<ForceReleaseResult>& results) { m_restores.offer(results); });
    m_release->lookAtAll();
}

std::optional<qint32> LockPage::database() const { return m_lock ? std::optional(m_lock->database) : std::nullopt; }

void LockPage::follow(const LockRecord* lock)
{
    m_isGone = !lock;
    if (lock)
        m_lock = *lock;
}

bool LockPage::isDone() const { return m_release && m_release->step() == LockRelease::Step::Done; }

bool LockPage::isSending() const
{
    return isRestoring() || (m_release && m_release->step() == LockRelease::Step::Sending);
}

QByteArray LockPage::results() const
{
    QByteArray text = m_batches ? m_batches->closedText(m_restores, m_commandTarget) : QByteArray();
    if (isDone())
        text += m_restores.outcomesText(m_release->review().outcomes(), m_commandTarget);
    return text + m_restores.text();
}

void LockPage::findSimilarIfMissing()
{
    const ReleaseCandidate& lock = m_release->review().at(0);
    const bool isFirstRead = lock.look != ReleaseCandidate::Look::Pending && std::exchange(m_isKeyUnread, false);
    if (!isFirstRead || lock.look != ReleaseCandidate::Look::Gone)
        return;

    findSimilarNames(*m_deployment, { m_key, lock.found.database }, this, [this](const QStringList& lines) {
        m_similarKeys = lines;
        Q_EMIT changed();
    });
}

void LockPage::onChanged()
{
    findSimilarIfMissing();
    const ReleaseCandidate& candidate = m_release->review().at(0);
    const bool isDeciding = m_release->step() == LockRelease::Step::Deciding;
    // Another holder is another case: everything is read anew, and wants its own reason.
    // A batch skips such a lock instead.
    if (isDeciding && !m_batches && candidate.look == ReleaseCandidate::Look::HolderChanged) {
        const bool isRetaken = candidate.guards.value(candidate.seen.token).isBroken;
        const std::optional<Error> sameToken = isRetaken ? m_release->review().forecast(0).error : std::nullopt;
        const QString message = sameToken
            ? Cli::tr("Nothing was released: %1. The current hold is shown.").arg(sameToken->detail)
            : Cli::tr("The holder has changed, so nothing was released. The new holder is shown.");
        // An `r` that was pressed in the list was meant for the previous holder.
        if (std::exchange(m_isWanted, false) || m_isConfirmed)
            m_message = message;
        m_release->adopt(0);
        return stopAsking(message);
    }
    const bool isAskingToRelease
        = m_question != Question::None && m_question != Question::ArmForRestore && m_question != Question::Restore;
    if (isDeciding && isAskingToRelease && !m_batches && candidate.look == ReleaseCandidate::Look::Gone)
        stopAsking(Cli::tr("The lock is already gone. There is nothing to release."));
    if (isDeciding && isAskingToRelease && m_batches && m_release->review().allLooked() && offered().targetCount() == 0)
        stopAsking(whyNot());
    if (m_isWanted && m_release->review().allLooked())
        begin();
    const bool wasHeldBack = isDeciding && m_release->differs() && std::exchange(m_isConfirmed, false);
    if (wasHeldBack && !m_release->review().unconfirmedWrites().isEmpty())
        confirmOrAskAgain();
    else if (wasHeldBack)
        m_message = Cli::tr("Nothing was sent: the lock changed after you confirmed the action.");
    Q_EMIT changed();
}

void LockPage::stopAsking(const QString& why)
{
    if (m_question != Question::None)
        m_message = why;
    m_question = Question::None;
    m_isConfirmed = false;
    m_reason.clear();
    m_release->decide([](ReleaseReview& review) {
        review.withdrawWriteConfirmations();
        for (const ReleaseCaution caution : releaseCautions)
            review.accept(caution, false);
    });
}

/// Why it cannot be ended; empty: it can.
QString LockPage::whyNot() const
{
    if (!m_release)
        return Cli::tr("History is read-only: locks cannot be released here.");
    if (m_deployment->writeAccess().readOnly && !m_commandTarget.savedName.isEmpty())
        return Cli::tr("This connection is read-only. To release locks, turn off read_only for the saved connection, "
                       "and run watch without --read-only.");
    if (m_deployment->writeAccess().readOnly)
        return Cli::tr("This connection is read-only. To release locks, run watch without --read-only.");
    const ReleaseReview review = offered();
    if (m_release->step() != LockRelease::Step::Deciding)
        return Cli::tr("Done. Press Esc to go back.");
    if (!review.allLooked())
        return Cli::tr("Still reading the lock…");
    if (m_batches)
        return review.targetCount() > 0 ? QString() : Cli::tr("None of these locks can be released.");
    const ReleaseForecast forecast = review.forecast(0);
    if (forecast.isSent())
        return {};
    return forecast.error ? errorNote(*forecast.error) : releaseOutcomeText(forecast.outcome);
}

void LockPage::begin()
{
    m_message = whyNot();
    m_isWanted = m_release && m_release->step() == LockRelease::Step::Deciding && !m_release->review().allLooked();
    if (m_message.isEmpty()) {
        m_question = Question::Reason;
        m_line = LineEditor(m_lastReason);
        m_release->searchCounters();
        m_release->prepareFollow();
    }
}

bool LockPage::selectHolders(const TerminalInput& input)
{
    if (!m_release || m_batches || m_release->step() != LockRelease::Step::Deciding
        || !offersHolderChoice(m_release->review().at(0)))
        return false;
    const std::optional<QByteArrayList> selected = m_holders.take(input, m_release->review());
    if (!selected)
        return false;
    m_message.clear();
    m_release->decide([&selected](ReleaseReview& review) { review.choose(0, *selected); });
    return true;
}

void LockPage::askToRestore()
{
    const WriteAccess access = m_deployment->writeAccess();
    const bool isLocked = access.needsArming() && !access.isArmed(SystemClock::instance().now());
    m_question = isLocked ? Question::ArmForRestore : Question::Restore;
    m_isWanted = false;
    m_line = LineEditor();
    m_message.clear();
}

void LockPage::restore()
{
    m_restore = std::make_unique<RestoreBatch>(*m_deployment, m_restores.take());
    connect(m_restore.get(), &RestoreBatch::finished, this, [this] {
        m_restores.finish(m_restore->items());
        m_message = m_restore->summary();
        Q_EMIT changed();
    });
    m_message = Cli::tr("Request sent. Waiting for the server…");
    m_restore->send({});
}

/// The next question after an answer.
void LockPage::ask()
{
    m_line = LineEditor();
    m_message.clear();
    const WriteAccess access = m_deployment->writeAccess();
    const bool isLocked = access.needsArming() && !access.isArmed(SystemClock::instance().now());
    m_question = isLocked ? Question::Arm : Question::Confirm;
    m_cautions = cautionKindsOfPage(offered());

    // Writes may have been enabled only now.
    m_release->prepareFollow();
}

QString LockPage::questionText() const
{
    const ReleaseReview review = offered();
    switch (m_question) {
    case Question::None:
        break;
    case Question::Reason:
        return Cli::tr("Reason for the release (recorded in the audit log): ");
    case Question::Arm:
    case Question::ArmForRestore:
        return Cli::tr("PRODUCTION is read-only. Enable writes for one minute? Type yes: ");
    case Question::Confirm:
        return cautionParagraphs(review) + confirmationOf(review, m_deployment->writeAccess().environment).question;
    case Question::Written:
        return m_writtenQuestion;
    case Question::Restore:
        return m_batches
            ? Cli::tr("Restore %n locks with their previous values and remaining TTLs? Type yes: ", nullptr,
                int(m_restores.restorableCount()))
            : Cli::tr("Restore the lock with its previous value and remaining TTL? Type yes: ");
    }
    return {};
}

void LockPage::arm()
{
    const bool isForRestore = std::exchange(m_question, Question::None) == Question::ArmForRestore;
    m_message = Cli::tr("Enabling writes…");
    const QString reason = isForRestore ? Cli::tr("undo the force-release: %1").arg(m_lastReason) : m_reason;
    onFinished(m_deployment->arm({ reason, armedFor }), this, [this, isForRestore](const Result<WriteAccess>& access) {
        if (access && isForRestore)
            askToRestore();
        else if (access)
            ask();
        else
            m_message = errorNote(access.error());
        Q_EMIT changed();
    });
}

void LockPage::answer(const QString& text)
{
    const QString typed = text.trimmed();
    if (m_question == Question::Reason) {
        if (typed.isEmpty())
            return;
        m_reason = typed;
        return ask();
    }
    const QByteArray expected = m_question == Question::Confirm
        ? confirmationOf(offered(), m_deployment->writeAccess().environment).expected
        : QByteArray("yes");
    if (typed.toUtf8() != expected)
        return stopAsking(Cli::tr("Canceled because you did not type %1.").arg(QString::fromUtf8(expected)));
    if (m_question == Question::Arm || m_question == Question::ArmForRestore)
        return arm();
    if (m_question == Question::Restore) {
        m_question = Question::None;
        return restore();
    }

    m_release->decide([this](ReleaseReview& review) {
        for (const ReleaseCaution caution : std::as_const(m_cautions))
            review.accept(caution, true);
    });
    // The change may have left nothing to release, which ends the questions.
    if (m_question == Question::None)
        return;
    if (offered().lacksYes())
        return ask(); // a read has found another caution while the question stood
    confirmOrAskAgain();
}

/// A hold that was written since its preview needs a further confirmation.
void LockPage::confirmOrAskAgain()
{
    m_line = LineEditor();
    const QList<qsizetype> written = m_release->review().unconfirmedWrites();
    m_question = written.isEmpty() ? Question::None : Question::Written;
    if (m_question == Question::Written) {
        TerminalPrompt::discardTypedInput();
        m_writtenQuestion = furtherQuestionText(m_release->review(), written);
        // The answer covers only what the question shows. stopAsking() takes this back.
        return m_release->decide([&written](ReleaseReview& review) { review.acknowledgeWrites(written); });
    }

    m_lastReason = m_reason;
    m_release->confirm({ m_reason, {}, m_batches ? batchLocksPerSecond : 0 });
    m_isConfirmed = m_release->step() == LockRelease::Step::Checking;
}

bool LockPage::take(const TerminalInput& input)
{
    using Kind = TerminalInput::Kind;
    if (m_question != Question::None) {
        if (input.kind == Kind::Escape)
            stopAsking(Cli::tr("Canceled. Nothing was changed."));
        else if (input.kind == Kind::Enter)
            answer(m_line.text());
        else if (!scroll(input.kind))
            (void)m_line.take(input);
        return true;
    }
    if (input.kind == Kind::Escape && m_release && m_release->step() == LockRelease::Step::Checking) {
        m_isConfirmed = false;
        m_release->stop();
        m_message = Cli::tr("Canceled. Nothing was changed.");
        return true;
    }
    if (input.kind == Kind::Escape && isRestoring()) {
        m_restore->stop();
        return true;
    }
    if (selectHolders(input) || (m_batches && takeForBatch(input)))
        return true;
    if (input.is(U'r')) {
        begin();
        return true;
    }
    if (input.is(U'u') && canRestore() && !isSending()) {
        askToRestore();
        return true;
    }
    return scroll(input.withViKeys().kind);
}

bool LockPage::offersNextBatch() const
{
    if (!m_batches || !m_batches->hasNext() || isSending())
        return false;
    return isDone() || (m_release->review().allLooked() && offered().targetCount() == 0);
}

bool LockPage::takeForBatch(const TerminalInput& input)
{
    if (input.kind == TerminalInput::Kind::Escape && m_release->step() == LockRelease::Step::Sending) {
        m_release->stop();
        return true;
    }
    if (!input.is(U'n') || !offersNextBatch())
        return false;
    m_batches->close(isDone() ? m_release->review().outcomes() : QList<ForceReleaseResult>(), m_restores.takeText());
    m_top = 0;
    startRelease(m_batches->next());
    begin();
    return true;
}

bool LockPage::scroll(TerminalInput::Kind kind)
{
    using Kind = TerminalInput::Kind;
    const int step = kind == Kind::Down || kind == Kind::WheelDown ? 1
        : kind == Kind::Up || kind == Kind::WheelUp                ? -1
        : kind == Kind::PageDown                                   ? 10
        : kind == Kind::PageUp                                     ? -10
                                                                   : 0;
    m_top = std::max(0, m_top + step);
    return step != 0;
}

QList<LockAnswer> LockPage::answers(SteadyTime now, qint64 nowMs) const
{
    if (m_batches)
        return counterAnswers(m_release->review())
            + m_batches->answers(isDone() ? m_release->review() : offered(), isDone(), m_restores.text());
    if (!m_release) {
        QList<LockAnswer> answers = lockAnswers(&*m_lock, nullptr, now, nowMs);
        if (m_isGone)
            answers.prepend({ Cli::tr("Ended"), Cli::tr("the lock was not held at this time") });
        return answers;
    }
    const ReleaseCandidate& candidate = m_release->review().at(0);
    if (candidate.error)
        return { { Cli::tr("Not read"), errorNote(*candidate.error), TextStyle::Bad } };
    // What the watch knows is of its holder: of another one it tells nothing.
    const bool isSame = m_lock && !m_isGone && candidate.found.exists && candidate.found.token == m_lock->token;
    std::optional<ReleaseImpact> impact = candidate.impact;
    if (impact)
        impact->seen = candidate.found;
    const LockRecord* const watched = m_lock && (isSame || !impact) ? &*m_lock : nullptr;
    QList<LockAnswer> answers
        = counterAnswers(m_release->review()) + lockAnswers(watched, impact ? &*impact : nullptr, now, nowMs);
    for (qsizetype i = 0; i < m_similarKeys.size() && !candidate.found.exists; ++i)
        answers += { i == 0 ? Cli::tr("Similar keys") : QString(), m_similarKeys.at(i) };
    if (!impact)
        answers += { {}, Cli::tr("reading\u2026"), TextStyle::Faint };
    return offersHolderChoice(candidate) ? m_holders.lines(m_release->review()) + answers : answers;
}

/// Question, message or keys; answers how many rows that took.
int LockPage::drawBottom(Terminal& terminal)
{
    const int width = terminal.size().width();
    const int height = terminal.size().height();
    QStringList lines;
    const bool isAsked = m_question != Question::None;
    if (isAsked)
        lines = wrappedLines(questionText(), width);
    else if (m_batches && isDone())
        lines = wrapped(ReleaseBatches::summary(m_release->review()) + QLatin1Char(' ') + m_message, width);
    else if (const QByteArray done = results(); !done.isEmpty() && !m_batches)
        lines = wrapped(QString::fromUtf8(done.trimmed()), width);
    else if (m_release && m_release->step() == LockRelease::Step::Checking)
        lines += Cli::tr("Rechecking the lock before the release…");
    else if (isSending())
        lines += Cli::tr("Request sent. Waiting for the server…");
    else if (!m_message.isEmpty())
        lines = wrapped(m_message, width);
    const int first = height - 1 - int(lines.size());
    for (int i = 0; i < lines.size(); ++i)
        terminal.write(first + i, 0, width, lines.at(i), TextStyle::Strong);
    terminal.setCursor({});
    if (isAsked) {
        const auto [text, cursor] = m_line.window(width - 3);
        terminal.write(height - 1, 0, width, QStringLiteral("> ") + text);
        terminal.setCursor(QPoint(cursor + 2, height - 1));
    } else {
        QStringList keys { Cli::tr("Esc back"), Cli::tr("? help"), Cli::tr("q quit") };
        if (m_release)
            keys.prepend(Cli::tr("t trace"));
        if (canRestore())
            keys.prepend(Cli::tr("u restore"));
        if (m_release && m_release->step() == LockRelease::Step::Deciding)
            keys.prepend(Cli::tr("r release"));
        if (offersNextBatch())
            keys.prepend(Cli::tr("n next batch"));
        terminal.write(height - 1, 0, width, keysText(keys, width), TextStyle::Bar);
    }
    return int(lines.size()) + 1;
}

void LockPage::draw(Terminal& terminal, SteadyTime now, qint64 nowMs)
{
    const int width = terminal.size().width();
    const QString title = m_batches ? Cli::tr("Force-release on %1").arg(m_deployment->title()) : displayText(m_key);
    terminal.write(0, 0, width, title, TextStyle::Bar);
    const int room = terminal.size().height() - 2 - drawBottom(terminal);
    m_holders.setHasFocus(m_question == Question::None);
    QList<LockAnswer> lines;
    for (const LockAnswer& answer : answers(now, nowMs)) {
        QString question = answer.question;
        for (const QString& line : wrapped(answer.text, width - questionCells - 1))
            lines += { std::exchange(question, {}), line, answer.style };
    }
    m_top = std::clamp<int>(m_top, 0, std::max<int>(0, int(lines.size()) - room));
    for (int i = 0; i < room && m_top + i < lines.size(); ++i) {
        const LockAnswer& line = lines.at(m_top + i);
        terminal.write(i + 2, 0, questionCells, line.question, TextStyle::Faint);
        terminal.write(i + 2, questionCells + 1, width, line.text, line.style);
    }
    // Nobody should confirm a list without knowing that it continues.
    if (room > 1 && m_top + room < lines.size())
        terminal.write(room + 1, 0, width, Cli::tr("… more below (Down, PgDn)"), TextStyle::Warning);
}

} // namespace lockscope::cli
