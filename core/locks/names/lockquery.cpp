// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/lockquery.h"

#include "base/text/globpattern.h"
#include "base/text/shortkey.h"

namespace lockscope {

LockQuery::LockQuery(const QByteArray& text, Kind kind)
    : m_text(text)
    , m_kind(kind)
    , m_name(mayBeName() ? text : QByteArray())
{
}

LockQuery LockQuery::ofArgument(const QByteArray& text)
{
    return { text, text.contains('*') || isShortKey(text) ? Kind::Pattern : Kind::KeyOrName };
}

NameFit LockQuery::fit(QByteArrayView key) const
{
    const bool isMeant = key == QByteArrayView(m_text) || isShortKeyOf(m_text, key);
    if (isMeant || (m_kind == Kind::Pattern && globMatches(m_text, key)))
        return NameFit::Words;
    return m_name.fit(key);
}

} // namespace lockscope
