// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/releaselist.h"

#include "assessment/assessment.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/figure.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/viewsetup.h"
#include "operations/release/acttext.h"
#include "operations/releasetext.h"

#include <QHeaderView>
#include <QSignalBlocker>

#include <algorithm>

namespace lockscope {

namespace {

enum ReleaseColumn {
    CandidateKeyColumn,
    DatabaseColumn,
    HolderColumn,
    CandidateLeftColumn,
    WaitingColumn,
    StateColumn,
    ColumnCount
};
constexpr int maximumListedKey = 120;
constexpr int maximumListedToken = 16;
constexpr int minimumRows = 3;
constexpr int maximumRows = 7;

QString lookWord(const ReleaseCandidate& candidate, bool isStale)
{
    switch (candidate.look) {
    case ReleaseCandidate::Look::Pending:
        return ReleaseList::tr("checking…");
    case ReleaseCandidate::Look::Same:
        if (isStale)
            return ReleaseList::tr("unconfirmed");
        return candidate.adopted ? ReleaseList::tr("new holder selected") : ReleaseList::tr("still held");
    case ReleaseCandidate::Look::HolderChanged:
        return ReleaseList::tr("holder changed");
    case ReleaseCandidate::Look::Gone:
        return ReleaseList::tr("gone");
    case ReleaseCandidate::Look::Failed:
        break;
    }
    return ReleaseList::tr("not read");
}

QString stateText(const ReleaseCandidate& candidate, bool isStale)
{
    if (!candidate.result)
        return candidate.excluded ? ReleaseList::tr("skipped") : lookWord(candidate, isStale);
    QString text = releaseOutcomeWord(*candidate.result);
    if (const std::optional<LockInspection>& later = candidate.result->afterwards) {
        const bool isSame = later->exists && later->token == candidate.result->target.expectedToken;
        text += QStringLiteral(", ")
            + (!later->exists ? ReleaseList::tr("now gone")
                    : isSame  ? ReleaseList::tr("still held")
                              : ReleaseList::tr("has a new holder"));
    }
    if (candidate.result->next && candidate.result->next->kind == NextHolder::Kind::Other)
        text += ReleaseList::tr(", reacquired %1 later")
                    .arg(durationText(Milliseconds(candidate.result->next->afterMs)));
    return text;
}

QString candidateLeftText(const ReleaseCandidate& candidate, Milliseconds unconfirmedFor)
{
    const bool read
        = candidate.look == ReleaseCandidate::Look::Same || candidate.look == ReleaseCandidate::Look::HolderChanged;
    if (!read)
        return {};
    if (candidate.found.ttlMs < 0)
        return ReleaseList::tr("no TTL");
    const Milliseconds left = Milliseconds(candidate.found.ttlMs) - unconfirmedFor;
    return left.count() < 0 ? unknownFigure() : durationText(left);
}

QString candidateHolderText(const ReleaseCandidate& candidate)
{
    if (candidate.chosen && (candidate.chosen->size() != 1 || candidate.found.holders.size() > 1))
        return ReleaseList::tr("%1 of %2 holders")
            .arg(candidate.chosen->size())
            .arg(std::max(qsizetype(candidate.found.holders.size()), candidate.chosen->size()));
    const QString& owner = candidate.seen.extras->owner;
    return owner.isEmpty() ? displayText(candidate.seen.token, maximumListedToken) : owner;
}

/// One read finds only the waiters in the library's queue, so the verdict counts too.
QString candidateWaitersText(const ReleaseCandidate& candidate, SteadyTime now)
{
    qint64 waiters = candidate.found.waiters;
    if (candidate.look == ReleaseCandidate::Look::Same && candidate.seen.extras->evidence)
        waiters = std::max<qint64>(waiters, assess(candidate.seen, now).waiters);
    return waiters < 0 ? QString() : QString::number(waiters);
}

void fill(QTreeWidgetItem* item, const ReleaseCandidate& candidate, Milliseconds validity, const NextHolders* names)
{
    const LockInspection& found = candidate.found;
    const SteadyTime now = SystemClock::instance().now();
    const bool isStale = !candidate.result && isUnconfirmed(candidate, now, validity);
    const auto unconfirmedFor = isStale ? std::chrono::duration_cast<Milliseconds>(now - found.at) : Milliseconds(0);
    item->setText(CandidateKeyColumn, displayText(candidate.seen.key, maximumListedKey));
    item->setToolTip(CandidateKeyColumn, plainTip(displayText(candidate.seen.key, 1000)));
    item->setText(DatabaseColumn, QString::number(candidate.seen.database));
    item->setText(HolderColumn, candidateHolderText(candidate));
    item->setText(CandidateLeftColumn, candidateLeftText(candidate, unconfirmedFor));
    item->setText(WaitingColumn, found.exists && !isStale ? candidateWaitersText(candidate, now) : QString());
    item->setText(StateColumn, stateText(candidate, isStale));
    QStringList told;
    if (candidate.result) {
        told += releaseResultText(names ? names->named(*candidate.result) : *candidate.result);
        for (const NodeRelease& node : candidate.result->nodes)
            told += nodeReleaseText(node);
    }
    item->setToolTip(StateColumn, plainTip(told.join(QLatin1Char('\n'))));
    item->setCheckState(CandidateKeyColumn, candidate.excluded ? Qt::Unchecked : Qt::Checked);
}

} // namespace

ReleaseList::ReleaseList(const ReleaseReview& review, QWidget* parent)
    : QTreeWidget(parent)
{
    setUpList(this, tr("Locks to release. Clear a check box to skip a lock."),
        { tr("Key"), tr("DB"), tr("Holder"), tr("Remaining"), tr("Waiting"), tr("State") });
    setAlternatingRowColors(true);
    setTextElideMode(Qt::ElideMiddle);
    header()->setStretchLastSection(false);
    header()->setSectionResizeMode(CandidateKeyColumn, QHeaderView::Stretch);
    for (int column = DatabaseColumn; column < ColumnCount; ++column)
        header()->setSectionResizeMode(column, QHeaderView::ResizeToContents);
    setColumnHidden(DatabaseColumn, !review.at(0).namesDatabase);
    hideColumn(WaitingColumn); // until a number is known
    for (qsizetype i = 0; i < review.count(); ++i)
        addTopLevelItem(new QTreeWidgetItem);
    show(review);
    setCurrentItem(topLevelItem(0));
    const auto heightFor = [this, count = int(review.count())](int rows) {
        return header()->sizeHint().height() + (sizeHintForRow(0) + 1) * std::min(count, rows) + 2 * frameWidth() + 4;
    };
    setMinimumHeight(heightFor(minimumRows));
    setMaximumHeight(heightFor(maximumRows));
    connect(this, &QTreeWidget::itemChanged, this, [this](QTreeWidgetItem* item, int column) {
        if (column == CandidateKeyColumn)
            Q_EMIT excludedChanged(indexOfTopLevelItem(item), item->checkState(CandidateKeyColumn) == Qt::Unchecked);
    });
    connect(this, &QTreeWidget::currentItemChanged, this, [this] { Q_EMIT rowChanged(currentRow()); });
}

void ReleaseList::show(const ReleaseReview& review, Milliseconds validity, const NextHolders* names)
{
    const QSignalBlocker quiet(this);
    for (qsizetype i = 0; i < review.count(); ++i) {
        fill(topLevelItem(int(i)), review.at(i), validity, names);
        if (!topLevelItem(int(i))->text(WaitingColumn).isEmpty())
            showColumn(WaitingColumn);
    }
}

void ReleaseList::setBusy(bool busy)
{
    const QSignalBlocker quiet(this);
    for (int i = 0; i < topLevelItemCount(); ++i)
        topLevelItem(i)->setFlags(busy ? Qt::ItemIsEnabled | Qt::ItemIsSelectable
                                       : Qt::ItemIsEnabled | Qt::ItemIsSelectable | Qt::ItemIsUserCheckable);
}

qsizetype ReleaseList::currentRow() const { return std::max(indexOfTopLevelItem(currentItem()), 0); }

} // namespace lockscope
