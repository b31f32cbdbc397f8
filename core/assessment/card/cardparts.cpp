// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/cardparts.h"

#include "assessment/assessmenttext.h"
#include "assessment/card/cardwords.h"

namespace lockscope {

QString cardFactLabel(CardFact fact)
{
    switch (fact) {
    case CardFact::Holder:
        return CardWords::tr("Holder");
    case CardFact::Waiters:
        return CardWords::tr("Waiters");
    case CardFact::HeldFor:
        return CardWords::tr("Held for");
    case CardFact::Ttl:
        return CardWords::tr("TTL");
    case CardFact::Token:
        break;
    }
    return CardWords::tr("Token");
}

QString CardValue::remark() const
{
    if (observedAgo.count() == 0)
        return note;

    const QString ago = CardWords::tr("%1 ago").arg(evidenceAgeText(observedAgo));
    return note.isEmpty() ? ago : CardWords::tr("%1, %2", "two remarks").arg(note, ago);
}

QString CardValue::line() const
{
    const QString more = remark();
    return more.isEmpty() ? text : CardWords::tr("%1 (%2)", "a value and a remark").arg(text, more);
}

} // namespace lockscope
