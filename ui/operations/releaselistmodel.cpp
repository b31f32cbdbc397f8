// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/releaselistmodel.h"

#include "assessment/holdertext.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/figure.h"
#include "common/nextholders.h"
#include "common/style/theme.h"
#include "common/widgets/plaintip.h"
#include "families/model/ownerhints.h"
#include "families/model/serialisedtext.h"
#include "operations/release/acttext.h"
#include "operations/releasetext.h"

#include <QLocale>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int maximumListedKey = 120;
constexpr int maximumListedToken = 80;
constexpr int maximumListedTip = 1000;

QString lookWord(const ReleaseCandidate& candidate, bool isStale)
{
    switch (candidate.look) {
    case ReleaseCandidate::Look::Pending:
        return ReleaseListModel::tr("checking…");
    case ReleaseCandidate::Look::Same:
        if (isStale)
            return ReleaseListModel::tr("unconfirmed");
        return candidate.adopted ? ReleaseListModel::tr("new holder selected") : ReleaseListModel::tr("still held");
    case ReleaseCandidate::Look::HolderChanged:
        return ReleaseListModel::tr("holder changed");
    case ReleaseCandidate::Look::Gone:
        return ReleaseListModel::tr("gone");
    case ReleaseCandidate::Look::Failed:
        break;
    }
    return ReleaseListModel::tr("not read");
}

QString uncheckedText(ReleaseRisk risk)
{
    switch (risk) {
    case ReleaseRisk::LiveHolder:
        return ReleaseListModel::tr("skipped: live holder");
    case ReleaseRisk::Connected:
        return ReleaseListModel::tr("skipped: may be connected");
    case ReleaseRisk::PausedRenewals:
        return ReleaseListModel::tr("skipped: may have paused");
    case ReleaseRisk::NotStopped:
        return ReleaseListModel::tr("skipped: may be running");
    case ReleaseRisk::Leader:
        return ReleaseListModel::tr("skipped: leader");
    case ReleaseRisk::PossibleLock:
        return ReleaseListModel::tr("skipped: possible lock");
    case ReleaseRisk::None:
        break;
    }
    return ReleaseListModel::tr("skipped");
}

/// What has become of the lock, or will, in words that many locks have in common.
QString listedStateWord(const ReleaseReview& review, qsizetype lock, bool isStale)
{
    const ReleaseCandidate& candidate = review.at(lock);
    if (candidate.result)
        return releaseOutcomeWord(*candidate.result);
    if (candidate.excluded)
        return uncheckedText(review.holders().riskAt(lock));
    if (review.unconfirmedWriteAt(lock))
        return ReleaseListModel::tr("may be a new hold");
    const bool isRefused
        = candidate.look == ReleaseCandidate::Look::Same && review.forecast(lock).outcome == ReleaseOutcome::Refused;
    return isRefused ? ReleaseListModel::tr("cannot be released") : lookWord(candidate, isStale);
}

/// Whether its check box and its holder's state do not tell what will become of the lock, and why.
bool hasUnusualStatus(const ReleaseReview& review, qsizetype lock, bool isStale)
{
    const ReleaseCandidate& candidate = review.at(lock);
    if (candidate.excluded) {
        const ReleaseRisk risk = review.holders().riskAt(lock);
        return risk == ReleaseRisk::Leader || risk == ReleaseRisk::PossibleLock;
    }
    if (candidate.look != ReleaseCandidate::Look::Same)
        return candidate.look != ReleaseCandidate::Look::Pending;
    return isStale || candidate.adopted || review.unconfirmedWriteAt(lock)
        || review.forecast(lock).outcome == ReleaseOutcome::Refused;
}

/// A state that all `total` locks have needs no count.
QString countedStatesText(const QMap<QString, qsizetype>& counts, qsizetype total)
{
    QStringList parts;
    for (auto count = counts.cbegin(); count != counts.cend(); ++count)
        parts += count.value() == total ? count.key() : QString(QLocale().toString(count.value()) + u' ' + count.key());
    return parts.join(QStringLiteral(", "));
}

QString listedAftermathText(const ForceReleaseResult& result)
{
    QString text;
    if (const std::optional<LockInspection>& later = result.afterwards) {
        const bool isSame = later->exists && later->token == result.target.expectedToken;
        text += QStringLiteral(", ")
            + (!later->exists ? ReleaseListModel::tr("now gone")
                    : isSame  ? ReleaseListModel::tr("still held")
                              : ReleaseListModel::tr("has a new holder"));
    }
    if (result.next && result.next->isAcquired() && result.next->kind != NextHolder::Kind::Restored)
        text += ReleaseListModel::tr(", reacquired %1 later").arg(durationText(Milliseconds(result.next->afterMs)));
    return text;
}

QString candidateLeftText(const ReleaseCandidate& candidate, Milliseconds sinceRead)
{
    const bool read
        = candidate.look == ReleaseCandidate::Look::Same || candidate.look == ReleaseCandidate::Look::HolderChanged;
    if (!read)
        return {};
    if (candidate.found.ttlMs < 0)
        return ReleaseListModel::tr("no TTL");
    const Milliseconds left = Milliseconds(candidate.found.ttlMs) - sinceRead;
    return left.count() < 0 ? unknownFigure() : durationText(left);
}

QString candidateTokenText(const ReleaseCandidate& candidate)
{
    if (candidate.chosen && (candidate.chosen->size() != 1 || candidate.found.holders.size() > 1))
        return ReleaseListModel::tr("%1 of %2 holders")
            .arg(candidate.chosen->size())
            .arg(std::max(qsizetype(candidate.found.holders.size()), candidate.chosen->size()));
    return displayToken(candidate.seen.token, maximumListedToken);
}

/// One read finds only the waiters in the library's queue, so the verdict counts too.
QString candidateWaitersText(const ReleaseCandidate& candidate, SteadyTime now)
{
    qint64 waiters = candidate.found.waiters;
    if (candidate.look == ReleaseCandidate::Look::Same && candidate.seen.extras->evidence)
        waiters = std::max<qint64>(waiters, assess(candidate.seen, now).waiters);
    return waiters < 0 ? QString() : QString::number(waiters);
}

QVariant holderStateCell(Liveness state, int role)
{
    if (role == Qt::ForegroundRole && (state == Liveness::Gone || state == Liveness::Silent))
        return currentColors().tone(Tone::Warning);
    return role == Qt::DisplayRole ? QVariant(livenessWord(state)) : QVariant();
}

} // namespace

ReleaseListModel::ReleaseListModel(const ReleaseReview& review, const NextHolders* names, QObject* parent)
    : QAbstractItemModel(parent)
    , m_review(review)
    , m_names(names)
    , m_groups(review.holders().groups())
{
}

void ReleaseListModel::refresh(Milliseconds validity)
{
    m_validity = validity;
    m_progressTexts.clear();
    m_unusualTexts.clear();

    const QList<HolderGroup>& groups = m_review.holders().groups();
    const bool hasSameRows = std::ranges::equal(m_groups, groups, {}, &HolderGroup::locks, &HolderGroup::locks);
    if (!hasSameRows)
        beginResetModel();
    m_groups = groups;
    if (!hasSameRows)
        endResetModel();

    const SteadyTime now = SystemClock::instance().now();
    for (qsizetype i = 0; i < m_review.count() && !m_knowsWaiters; ++i)
        m_knowsWaiters = m_review.at(i).found.exists && !candidateWaitersText(m_review.at(i), now).isEmpty();
}

// The internal ID is 0 for a holder. For a lock, it is the row of its holder plus 1.
QModelIndex ReleaseListModel::index(int row, int column, const QModelIndex& parent) const
{
    const quintptr holder = parent.isValid() ? quintptr(parent.row()) + 1 : 0;
    return hasIndex(row, column, parent) ? createIndex(row, column, holder) : QModelIndex();
}

QModelIndex ReleaseListModel::parent(const QModelIndex& child) const
{
    return child.internalId() == 0 ? QModelIndex() : createIndex(int(child.internalId()) - 1, 0, quintptr(0));
}

int ReleaseListModel::rowCount(const QModelIndex& parent) const
{
    if (!parent.isValid())
        return int(m_groups.size());
    return parent.internalId() == 0 && parent.column() == 0 ? int(m_groups.at(parent.row()).locks.size()) : 0;
}

QModelIndex ReleaseListModel::indexOfLock(qsizetype lock, Column column) const
{
    const auto group
        = std::ranges::find_if(m_groups, [lock](const HolderGroup& one) { return one.locks.contains(lock); });
    return index(int(group->locks.indexOf(lock)), column, index(int(group - m_groups.begin()), 0));
}

QList<qsizetype> ReleaseListModel::locksAt(const QModelIndex& index) const
{
    if (!index.isValid())
        return {};
    if (index.internalId() == 0)
        return m_groups.at(index.row()).locks;
    return { m_groups.at(index.parent().row()).locks.at(index.row()) };
}

QVariant ReleaseListModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid())
        return {};
    const auto column = Column(index.column());
    const QVariant value = index.internalId() == 0 ? holderData(m_groups.at(index.row()), column, role)
                                                   : lockData(locksAt(index).constFirst(), column, role);
    const QString status
        = column == Token && role == Qt::DisplayRole && !m_isSent ? unusualStatusText(index) : QString();
    return status.isEmpty() ? value : QVariant(QString(status + u" · " + value.toString()));
}

QString ReleaseListModel::unusualStatusText(const QModelIndex& index) const
{
    const QList<qsizetype> locks = locksAt(index);
    const auto known = m_unusualTexts.constFind(locks.constFirst());
    if (locks.size() > 1 && known != m_unusualTexts.cend())
        return *known;

    const SteadyTime now = SystemClock::instance().now();
    QMap<QString, qsizetype> counts;
    for (const qsizetype lock : locks) {
        const bool isStale = isUnconfirmed(m_review.at(lock), now, m_validity);
        if (hasUnusualStatus(m_review, lock, isStale))
            ++counts[listedStateWord(m_review, lock, isStale)];
    }

    const QString text = countedStatesText(counts, locks.size());
    if (locks.size() > 1)
        m_unusualTexts.insert(locks.constFirst(), text);
    return text;
}

QVariant ReleaseListModel::holderData(const HolderGroup& group, Column column, int role) const
{
    if (column == Holder)
        return holderStateCell(group.state, role);
    if (column == Token && (role == Qt::DisplayRole || role == Qt::ToolTipRole))
        return role == Qt::DisplayRole ? group.evidence : plainTip(group.evidence);
    if (column == State && role == Qt::DisplayRole)
        return holderProgressText(group);
    if (column == State && role == Qt::ToolTipRole)
        return plainTip(holderProgressText(group));
    if (column != Name)
        return {};

    if (role == Qt::CheckStateRole) {
        const auto unchecked
            = std::ranges::count_if(group.locks, [this](qsizetype lock) { return m_review.at(lock).excluded; });
        return unchecked == 0 ? Qt::Checked : unchecked == group.locks.size() ? Qt::Unchecked : Qt::PartiallyChecked;
    }
    if (role != Qt::DisplayRole)
        return {};
    const QByteArray known = group.name.isEmpty() ? group.process.mid(processKeyPrefix.size()) : group.name.toUtf8();
    const QString name = known.isEmpty() ? tr("Not identified") : displayText(known, maximumListedKey);
    return tr("%1 (%Ln locks)", nullptr, int(group.locks.size())).arg(name);
}

QString ReleaseListModel::holderProgressText(const HolderGroup& group) const
{
    QString& text = m_progressTexts[group.locks.constFirst()];
    if (!text.isEmpty())
        return text;

    const SteadyTime now = SystemClock::instance().now();
    QMap<QString, qsizetype> counts;
    for (const qsizetype lock : group.locks)
        ++counts[listedStateWord(m_review, lock, isUnconfirmed(m_review.at(lock), now, m_validity))];

    text = countedStatesText(counts, group.locks.size());
    return text;
}

QVariant ReleaseListModel::lockData(qsizetype lock, Column column, int role) const
{
    const ReleaseCandidate& candidate = m_review.at(lock);
    if (column == Holder)
        return holderStateCell(m_review.holderStateAt(lock), role);
    if (role == Qt::DisplayRole)
        return lockText(lock, column);
    if (role == Qt::CheckStateRole && column == Name)
        return candidate.excluded ? Qt::Unchecked : Qt::Checked;
    if (role != Qt::ToolTipRole)
        return {};

    if (column == Name || column == Token)
        return plainTip(displayText(column == Name ? candidate.seen.key : candidate.seen.token, maximumListedTip));
    if (column != State)
        return {};
    if (!candidate.result)
        return plainTip(m_review.forecast(lock).error.value_or(Error()).detail);
    QStringList lines { releaseResultText(m_names ? m_names->named(*candidate.result) : *candidate.result) };
    for (const NodeRelease& node : candidate.result->nodes)
        lines += nodeReleaseText(node);
    return plainTip(lines.join(QLatin1Char('\n')));
}

QString ReleaseListModel::lockText(qsizetype lock, Column column) const
{
    const ReleaseCandidate& candidate = m_review.at(lock);
    const SteadyTime now = SystemClock::instance().now();
    const bool isStale = !candidate.result && isUnconfirmed(candidate, now, m_validity);
    switch (column) {
    case Name:
        return displayText(candidate.seen.key, maximumListedKey);
    case Database:
        return QString::number(candidate.seen.database);
    case Token:
        return candidateTokenText(candidate);
    case Remaining:
        if (candidate.result)
            return {};
        return candidateLeftText(candidate, std::chrono::duration_cast<Milliseconds>(now - candidate.found.at));
    case Waiting:
        return candidate.found.exists && !isStale ? candidateWaitersText(candidate, now) : QString();
    case Holder:
    case State:
        break;
    }
    return listedStateWord(m_review, lock, isStale)
        + (candidate.result ? listedAftermathText(*candidate.result) : QString());
}

QVariant ReleaseListModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList { tr("Holder and key"), tr("DB"), tr("State"), tr("Evidence and token"), tr("TTL"),
        tr("Waiting"), tr("Status") }
        .value(section);
}

Qt::ItemFlags ReleaseListModel::flags(const QModelIndex& index) const
{
    return QAbstractItemModel::flags(index).setFlag(Qt::ItemIsUserCheckable, m_isEditable && index.column() == Name);
}

bool ReleaseListModel::setData(const QModelIndex& index, const QVariant& value, int role)
{
    if (role != Qt::CheckStateRole || !flags(index).testFlag(Qt::ItemIsUserCheckable))
        return false;
    Q_EMIT exclusionWanted(locksAt(index), value.toInt() == Qt::Unchecked);
    Q_EMIT dataChanged(index, index, { Qt::CheckStateRole });
    return true;
}

} // namespace lockscope
