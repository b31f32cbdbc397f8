// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/fieldowners.h"

#include "families/model/lockholders.h"
#include "families/model/ownerfield.h"
#include "locks/lockage.h"

#include <algorithm>

namespace lockscope {

namespace {

bool showsSameOwner(const KeySample& sample, const QList<OwnerField>& fields)
{
    const bool isPartOfHash = sample.size > sample.elements.size();
    return std::ranges::all_of(fields, [&](const OwnerField& field) {
        const auto element = std::ranges::find(sample.elements, field.name, &KeyElement::name);
        return element == sample.elements.end() ? isPartOfHash : namesSameOwner(field, element->value);
    });
}

} // namespace

QByteArrayList FieldOwners::exchange(LockId id, const LockFamily& family, const KeySample& sample)
{
    const OwnerFieldsByToken before = m_owners.take(id);
    if (!family.hasOwnerFields())
        return {};

    OwnerFieldsByToken owners = family.ownerFields(sample);
    QByteArrayList changed;
    for (auto earlier = before.cbegin(); earlier != before.cend(); ++earlier) {
        const auto current = owners.find(earlier.key());
        if (!showsSameOwner(sample, *earlier))
            changed.append(earlier.key());
        else if (current != owners.end() && current->size() == earlier->size())
            *current = *earlier; // a deadline that has just passed would no longer be recognized as one
    }

    if (!owners.isEmpty())
        m_owners.insert(id, owners);
    return changed;
}

LockReading withoutHolders(LockReading reading, const QByteArrayList& tokens)
{
    std::erase_if(reading.holders, [&tokens](const LockHolder& holder) { return tokens.contains(holder.token); });
    return reading;
}

LockRecord recordOfHolder(const LockRecord& record, const QByteArray& token)
{
    std::vector<LockHolder> holders = listedHolders(record);
    std::erase_if(holders, [&token](const LockHolder& holder) { return holder.token != token; });

    LockRecord one = record;
    setHolders(one, { record.mode, std::move(holders) }, Milliseconds(0));
    return one;
}

void dateByOldestHolder(LockRecord& record)
{
    const std::vector<LockHolder> holders = listedHolders(record);
    const auto oldest = std::ranges::min_element(holders, {}, &LockHolder::since);
    if (oldest == holders.end() || oldest->since <= record.firstSeen)
        return;

    record.firstSeen = oldest->since;
    setAge(record, {});
}

} // namespace lockscope
