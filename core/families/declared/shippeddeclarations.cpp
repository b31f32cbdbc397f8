// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/shippednames.h"

#include "families/declared/declaredfamily.h"
#include "families/familyregistry.h"

namespace lockscope {

bool hasIoredfourName(const QByteArray& key)
{
    const FamilyRegistry& shipped = FamilyRegistry::builtIn();
    static const auto* family = dynamic_cast<const DeclaredFamily*>(&shipped.family(shipped.byName("ioredfour")));
    return family && family->matchesName(key);
}

} // namespace lockscope
