// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/groupcard.h"

#include "assessment/card/cardwords.h"
#include "assessment/closedhosts.h"
#include "base/text/plural.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The holds of a busy group end long before the user selects another row.
bool isGroupStillSelected(const GroupDescription& group, std::span<const SharedLock> selected)
{
    const auto isSelected = [selected](const SharedLock& lock) {
        return std::ranges::any_of(
            selected, [&lock](const SharedLock& hold) { return hold->id == lock->id && hold->token == lock->token; });
    };
    return !selected.empty() && std::ssize(selected) == group.held && std::ranges::all_of(group.sample, isSelected);
}

LockCard cardOfGroupSample(const GroupDescription& group, const CardContext& context)
{
    if (group.sample.isEmpty())
        return { .verdict = CardWords::tr("Not held"), .tone = CardTone::Muted };

    LockCard card = selectionCard({ group.sample.constData(), size_t(group.sample.size()) }, context);
    card.next = {};
    card.furtherSteps.clear();
    card.releaseCount = 0;
    if (group.sample.size() < group.held)
        card.reason = CardWords::tr("these facts describe %1 of the locks").arg(group.sample.size());
    return card;
}

} // namespace

LockCard groupCard(const GroupDescription& group, std::span<const SharedLock> selected, const CardContext& context)
{
    const bool isSelected = isGroupStillSelected(group, selected);
    LockCard card = isSelected ? selectionCard(selected, context) : cardOfGroupSample(group, context);
    card.subject = group.name;
    card.count = group.held > 1 ? CardWords::tr("%n locks", nullptr, pluralCount(group.held)) : QString();

    // The operator is asked to check on the holder, so the hosts that left must not be folded away.
    const std::span<const SharedLock> locks
        = isSelected ? selected : std::span(group.sample.constData(), size_t(group.sample.size()));
    const QString closed = closedConnectionsText(
        closedConnectionsOf(locks, context.now, context.report), context.disclosure != Disclosure::Nothing);
    card.evidence.removeIf([&closed](const CardEvidence& line) { return !closed.isEmpty() && line.text == closed; });
    const QString remarks = QString(closed + u'\n' + group.remarks).trimmed();

    card.figures = { { CardWords::tr("Usually"), group.usualHold }, { CardWords::tr("Rate"), group.rate },
        { CardWords::tr("Endings"), group.endings.join(u'\n') }, { CardWords::tr("Note"), remarks } };
    card.figures.removeIf([](const CardEvidence& figure) { return figure.text.isEmpty(); });
    return card;
}

} // namespace lockscope
