// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/grouprows.h"

#include "assessment/holdage.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/figure.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/widgets/plaintip.h"
#include "families/model/ownerhints.h"
#include "locktable/lockcolumns.h"
#include "problemlines/outlinetext.h"

namespace lockscope {

namespace {

QString groupHolderText(const GroupFigures& figures)
{
    if (figures.holderCount == 0)
        return unknownFigure();
    if (figures.holderCount == 1 && !figures.hasUnknownHolders && !figures.isSample && !Presentation::isOn())
        return figures.holder;

    const QString count = GroupRows::tr("%Ln holders", nullptr, int(figures.holderCount));
    return figures.hasUnknownHolders || figures.isSample ? QString(u"\u2265 " + count) : count;
}

QString groupWaitersText(const GroupFigures& figures)
{
    if (figures.waiters > 0)
        return GroupRows::tr("≥ %L1 waiting").arg(figures.waiters);
    return figures.isPolled ? GroupRows::tr("clients probably waiting") : QString();
}

} // namespace

void GroupRows::setTrends(const LockTrends* trends, const QHash<LockPlace, qint64>& standbys)
{
    m_trends = trends;
    m_standbys = standbys;
    m_indexes.clear();

    for (size_t i = 0; trends && i < trends->groups().size(); ++i)
        m_indexes.insert(trends->groups()[i].place, i);
}

QHash<ListGroup, int> GroupRows::problemRanks() const
{
    QHash<ListGroup, int> ranks;
    for (size_t i = 0; m_trends && i < m_trends->groups().size(); ++i) {
        if (const GroupTrend& group = m_trends->groups()[i]; group.urgency > Urgency::WorthChecking)
            ranks.insert({ ListGroup::Kind::Pattern, group.place.second, group.place.first }, int(group.urgency));
    }
    return ranks;
}

const GroupTrend* GroupRows::trendOf(const ListGroup& group) const
{
    const auto index = m_indexes.constFind({ group.database, group.name });
    if (group.kind != ListGroup::Kind::Pattern || index == m_indexes.cend() || *index >= m_trends->groups().size())
        return nullptr;
    const GroupTrend& trend = m_trends->groups()[*index];
    return trend.place == index.key() ? &trend : nullptr; // the indexes are not updated while the list is paused
}

QString GroupRows::name(const ListSection& section) const
{
    constexpr int longestName = 120;
    const ListGroup& group = section.group;
    switch (group.kind) {
    case ListGroup::Kind::Pattern: {
        const GroupTrend* trend = trendOf(group);
        return trend ? groupRowName(*trend)
                     : groupRowName({ .place = { group.database, group.name }, .hasOtherKeys = true });
    }
    case ListGroup::Kind::Holder:
        if (Presentation::isOn())
            return tr("Holder %1").arg(section.number);
        if (!section.tracedName.isEmpty())
            return displayText(section.tracedName.toUtf8(), longestName);
        return displayText(
            group.name.mid(group.name.startsWith(processKeyPrefix) ? processKeyPrefix.size() : 0), longestName);
    case ListGroup::Kind::SeveralHolders:
        return tr("(several holders)");
    case ListGroup::Kind::UnknownHolder:
        return tr("(unknown holders)");
    case ListGroup::Kind::Others:
        break;
    }
    return tr("(other groups)");
}

QString GroupRows::verdict(const ListSection& section) const
{
    if (section.worst)
        return lockStanding(*section.worst);

    const GroupTrend* trend = trendOf(section.group);
    const bool hasProblem = trend && trend->problem && trend->urgency > Urgency::WorthChecking;
    return hasProblem ? problemTitle(*trend->problem, trend->urgency).toLower() : QString();
}

QString GroupRows::status(const ListSection& section) const
{
    const QString waiters = groupWaitersText(section.figures);
    const QString held
        = tr("%L1 held").arg(section.held) + (waiters.isEmpty() ? QString() : QString(u" \u00b7 " + waiters));
    const GroupTrend* trend = trendOf(section.group);
    if (!trend)
        return held;
    if (!m_trends->isObserved())
        return tr("Not observed");

    const auto standbys = m_standbys.constFind(trend->place);
    return groupRowStatus(*trend, standbys == m_standbys.cend() ? std::nullopt : std::optional(*standbys), held);
}

QString GroupRows::details(const ListSection& section) const
{
    QStringList paragraphs { name(section), status(section).replace(QStringLiteral(" \u00b7 "), QStringLiteral("\n")) };
    if (const GroupTrend* trend = trendOf(section.group); trend && trend->problem)
        paragraphs += tr("Current finding: %1").arg(problemTitle(*trend->problem, trend->urgency));
    if (section.worst)
        paragraphs += tr("Current finding: %1").arg(verdict(section));
    if (section.group.kind == ListGroup::Kind::UnknownHolder)
        paragraphs += tr("These tokens do not name a process, so the locks may belong to different holders.");
    return paragraphs.join(u"\n\n");
}

QString GroupRows::figure(const ListSection& section, LockColumn column, SteadyTime now)
{
    const GroupFigures& figures = section.figures;
    if (!figures.oldest)
        return {};

    if (column == LockColumn::Owner)
        return section.group.kind == ListGroup::Kind::Holder ? QString() : groupHolderText(figures);
    if (column == LockColumn::Held) {
        HoldAge age = shownAgeOf(*figures.oldest, now);
        age.bound = figures.isSample && age.bound == HeldBound::Exact ? HeldBound::AtLeast : age.bound;
        return age.isKnown() ? holdAgeText(age, calmDurationText) : holdAgeText(age);
    }
    if (column == LockColumn::Remaining) {
        const QString shortest = lockCellText(*figures.soonest, column, now);
        return figures.isSample && figures.soonest->hasDeadline() ? QString(u"\u2264 " + shortest) : shortest;
    }
    return {};
}

QVariant GroupRows::data(const ListSection& section, LockColumn column, int role, SteadyTime now) const
{
    switch (role) {
    case Qt::DisplayRole:
        return column == LockColumn::Key  ? name(section)
            : column == LockColumn::State ? status(section)
                                          : figure(section, column, now);
    case Qt::ToolTipRole:
        return plainTip(details(section));
    case Qt::AccessibleTextRole:
        return (section.isExpanded ? tr("expanded group %1, %2") : tr("collapsed group %1, %2"))
            .arg(name(section), section.worst ? QString(verdict(section) + u", " + status(section)) : status(section));
    default:
        return {};
    }
}

} // namespace lockscope
