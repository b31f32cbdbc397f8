// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/releaseheading.h"

#include "assessment/closedhosts.h"
#include "base/text/bytetext.h"
#include "common/presentation.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaintip.h"
#include "locks/status/coverage.h"
#include "operations/release/acttext.h"
#include "operations/releasetext.h"

#include <QLabel>
#include <QRadioButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int longestHeadingKey = 40;
constexpr int widestDeadlockExit = 680; // pixels; very long names must not widen the dialog beyond the screen

/// The heading asks until the action was sent, and then only names the lock.
QString releaseQuestionText(const ReleaseReview& review)
{
    const QString locks = review.count() == 1 ? displayText(review.at(0).seen.key, longestHeadingKey)
                                              : ReleaseHeading::tr("%Ln locks", nullptr, int(review.count()));
    if (ReleaseHeading::statesHolderChange(review)) {
        return isWithoutHold(review.at(0).seen) ? ReleaseHeading::tr("The holder of %1 is not selected").arg(locks)
                                                : ReleaseHeading::tr("The holder of %1 has changed").arg(locks);
    }

    const bool asks = review.act().act == LockAct::Release && !review.finished();
    return asks ? ReleaseHeading::tr("Force-release %1?").arg(locks) : locks;
}

/// Blank until a lock has been read, so that the rows below stay in place.
QString adviceOfReview(const ReleaseReview& review, const ReleaseTally& tally, bool isWarned)
{
    std::vector<AdvisedHold> holds;
    for (qsizetype i = 0; i < review.count(); ++i) {
        const ReleaseCandidate& lock = review.at(i);
        const bool isChecked = lock.look == ReleaseCandidate::Look::Same && !lock.excluded;
        if (isChecked && (lock.impact || i == tally.riskiest))
            holds.push_back({ &lock.seen, verdictOfCandidate(lock) });
    }
    if (ReleaseHeading::statesHolderChange(review) && review.at(0).found.hasToken)
        return ReleaseHeading::tr("Select the new holder, or cancel.");
    if (holds.empty() && review.count() > 1 && tally.unchecked == review.count())
        return ReleaseHeading::tr("No lock is checked.");
    if (holds.empty())
        return review.count() == 1 && review.allLooked() ? QString() : QStringLiteral(" ");

    const bool isBatch = review.count() > 1;
    const bool setsTtl = review.act().act == LockAct::AddTtl || review.act().act == LockAct::Shorten;
    return setsTtl ? newTtlAdvice(holds, isBatch) : releaseAdvice(holds, isBatch, isWarned);
}

QString closedHostsOfHolder(const ReleaseReview& review, const HolderGroup& holder)
{
    std::vector<const LockRecord*> holds;
    holds.reserve(size_t(holder.locks.size()));
    for (const qsizetype lock : holder.locks)
        holds.push_back(&review.at(lock).seen);
    return closedConnectionsText(closedConnectionsOf(holds, SystemClock::instance().now()), !Presentation::isOn());
}

/// Of several stopped holders, each sentence names its row, so that nobody checks the locks of another host.
QStringList closedHostSentences(const ReleaseReview& review)
{
    constexpr qsizetype mostSentences = 3;
    const QList<HolderGroup>& holders = review.holders().groups();
    const auto hasStopped
        = [](const HolderGroup& holder) { return holder.state == Liveness::Silent || holder.state == Liveness::Gone; };
    if (std::ranges::count_if(holders, hasStopped) <= 1) {
        const QString closed = closedConnectionsText(review.holders().closedConnections(), !Presentation::isOn());
        return closed.isEmpty() ? QStringList() : QStringList(closed);
    }

    QStringList sentences;
    for (qsizetype row = 0; row < holders.size() && sentences.size() < mostSentences; ++row) {
        const QString closed = hasStopped(holders.at(row)) ? closedHostsOfHolder(review, holders.at(row)) : QString();
        if (!closed.isEmpty())
            sentences += ReleaseHeading::tr("Holder %1 of the list: %2").arg(row + 1).arg(closed);
    }
    return sentences;
}

QString batchSummaryText(const ReleaseReview& review, const ReleaseTally& tally)
{
    QStringList parts { ReleaseHeading::tr("Checked: %L1 of %Ln locks", nullptr, int(review.count()))
                            .arg(review.count() - tally.unchecked) };
    // A hold that was only written has its own message.
    if (const qsizetype changed = tally.changed - review.unconfirmedWrites().size(); changed > 0)
        parts += ReleaseHeading::tr("%Ln locks have a new holder and are skipped", nullptr, int(changed));
    parts += closedHostSentences(review);
    return parts.join(QStringLiteral(" · "));
}

} // namespace

ReleaseHeading::ReleaseHeading(const Facts& facts, const ReleaseReview& review, QWidget* parent)
    : QWidget(parent)
    , m_isProduction(facts.isProduction)
    , m_question(dialogHeading({}, this))
    , m_warning(new MessageStrip(this))
    , m_advice(textLabel({}, this))
    , m_holders(textLabel({}, this))
    , m_exits(new QWidget(this))
{
    QLabel* server = textLabel(facts.server, this);
    server->setObjectName(QStringLiteral("server"));
    m_warning->setObjectName(QStringLiteral("releaseWarning"));
    m_advice->setObjectName(QStringLiteral("releaseAdvice"));
    m_holders->setObjectName(QStringLiteral("holderSummary"));
    m_question->setObjectName(QStringLiteral("releaseQuestion"));

    makeNote(server);
    server->setContentsMargins(0, 0, 0, tightMargin);
    makeBold(m_advice);
    m_warning->addHeading(m_advice);
    buildExits(facts.exits, review);

    // The list of a batch needs the room, so its heading takes one line.
    const bool isBatch = review.count() > 1;
    auto* title = new QBoxLayout(isBatch ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    if (isBatch)
        server->setAlignment(Qt::AlignTrailing | Qt::AlignBottom);
    addParts(title, { { m_question, int(isBatch) }, { server, 2 * int(isBatch) } });
    addParts(flushLayout<QVBoxLayout>(this), { title, m_warning, m_holders, m_exits });
}

void ReleaseHeading::buildExits(const QList<DeadlockExit>& exits, const ReleaseReview& review)
{
    auto* layout = flushLayout<QVBoxLayout>(m_exits);
    for (const DeadlockExit& choice : exits) {
        auto* button = new QRadioButton(QString(choice.effect).replace(u'&', QStringLiteral("&&")), m_exits);
        button->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        button->setMinimumWidth(std::min(button->sizeHint().width(), widestDeadlockExit));
        button->setToolTip(plainTip(choice.effect));
        button->setChecked(choice.lock->id == review.at(0).seen.id);
        if (!button->isChecked())
            connect(
                button, &QRadioButton::clicked, this, [this, lock = choice.lock] { Q_EMIT otherLockChosen(*lock); });
        layout->addWidget(button);
    }
}

QString ReleaseHeading::title(const ReleaseReview& review) const
{
    QString text = review.count() == 1 ? tr("Force-release a lock") : tr("Force-release %1 locks").arg(review.count());
    if (review.act().act != LockAct::Release)
        text = actTitle(review.act().act);
    return m_isProduction ? tr("PRODUCTION \u2013 %1").arg(text) : text;
}

bool ReleaseHeading::showsWholeKey(const ReleaseReview& review)
{
    const QByteArray& key = review.at(0).seen.key;
    return displayText(key, longestHeadingKey) == displayText(key);
}

bool ReleaseHeading::statesHolderChange(const ReleaseReview& review)
{
    return review.count() == 1 && !review.finished() && !review.at(0).members
        && review.at(0).look == ReleaseCandidate::Look::HolderChanged
        && review.forecast(0).outcome == ReleaseOutcome::HolderChanged;
}

void ReleaseHeading::addOmissions(const Coverage& coverage, const ReleaseReview& review)
{
    auto* strip = new MessageStrip(this);
    strip->setObjectName(QStringLiteral("omissions"));
    layout()->addWidget(strip);
    QStringList lines;
    for (const BlindSpot& spot : coverage.blindSpots()) {
        if (spot.couldChangeAnswer)
            lines += spot.message;
    }

    // The card of a single skipped lock already says why.
    if (lines.isEmpty() || (review.count() == 1 && !review.at(0).skipReason.isEmpty()))
        return;
    if (coverage.has(BlindSpot::Kind::UnknownAges))
        lines += tr("To release the skipped locks anyway, remove the age condition from the filter.");
    strip->showMessage(Tone::Warning, tr("Some matching locks may not be selected."), lines.join(QLatin1Char('\n')));
}

void ReleaseHeading::refresh(const ReleaseReview& review, const ReleaseTally& tally)
{
    const bool isOpen = !review.finished();
    m_question->setText(releaseQuestionText(review));
    m_exits->setVisible(isOpen && m_exits->layout()->count() > 0);
    m_holders->setVisible(isOpen && review.count() > 1);
    if (!isOpen)
        return m_advice->hide();

    refreshWarning(review, tally);
    m_advice->setText(adviceOfReview(review, tally, m_warning->tone() != Tone::Info));
    m_advice->setHidden(m_advice->text().isEmpty());
    if (review.count() > 1)
        m_holders->setText(batchSummaryText(review, tally));
}

void ReleaseHeading::refreshWarning(const ReleaseReview& review, const ReleaseTally& tally)
{
    const bool isBatch = review.count() > 1;
    // The evidence is about the selected holder, and says nothing about its successor.
    const bool mayHitSuccessor = review.anyToken() || (!isBatch && tally.changed > 0);
    Liveness state = review.holderStateAt(tally.riskiest);
    if (mayHitSuccessor)
        state = Liveness::Unknown;

    QString text = holderWarning(state, isBatch);
    if (isBatch && tally.unchecked == review.count())
        text = tr("Holders that may still run, leaders and possible locks start unchecked.");
    if (m_isProduction)
        text = tr("PRODUCTION. %1").arg(text);

    const Tone tone = m_isProduction || state == Liveness::Alive ? Tone::Danger
        : state == Liveness::Gone                                ? Tone::Info
                                                                 : Tone::Warning;
    if (text != m_warning->text() || tone != m_warning->tone())
        m_warning->showMessage(tone, text);
}

} // namespace lockscope
