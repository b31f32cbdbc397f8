// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/keymarks.h"

#include "base/text/bytetext.h"

namespace lockscope {

QLatin1StringView keyMarkName(KeyMark mark)
{
    return mark == KeyMark::Lock ? QLatin1StringView("lock") : QLatin1StringView("none");
}

std::optional<KeyMark> keyMarkByName(QStringView name)
{
    for (const KeyMark mark : { KeyMark::Lock, KeyMark::None }) {
        if (name == keyMarkName(mark))
            return mark;
    }
    return {};
}

void KeyMarks::set(qint32 database, const QByteArray& key, const Entry& entry)
{
    if (entry == Entry())
        m_entries.remove(Place(database, key));
    else
        m_entries.insert(Place(database, key), entry);
}

std::optional<KeyMark> KeyMarks::markOf(qint32 database, const QByteArray& key, const QByteArray& value) const
{
    const auto found = m_entries.constFind(Place(database, key));
    if (found == m_entries.constEnd())
        return {};
    if (found->mark)
        return found->mark;
    return tokenFingerprint(value) == found->takenWith ? std::optional(KeyMark::Lock) : std::nullopt;
}

} // namespace lockscope
