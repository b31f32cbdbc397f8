// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/lonevalue.h"

#include "families/familyregistry.h"
#include "families/model/valuekind.h"

#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

/// `host=web-3 pid=4242` or `web-3 (pid 4242)`, but not the parameter of a URL.
bool hasLabeledProcessId(const QByteArray& value)
{
    static const QRegularExpression label(
        QStringLiteral(R"((?:^|[\s,;:|(\[])pid[-_=: ] ?\d{1,7}\b)"), QRegularExpression::CaseInsensitiveOption);
    return value.toLower().contains("pid") && QString::fromLatin1(value).contains(label);
}

} // namespace

bool isTokenOrProcess(const QByteArray& value)
{
    const ValueSense sense = valueSenseOf(value);
    const bool isPlainText = sense.kind == ValueKind::Holder || sense.kind == ValueKind::Text;
    if (sense.isUnique() || (isPlainText && hasLabeledProcessId(value)))
        return true;
    if (sense.kind != ValueKind::Holder && !sense.namesHolder)
        return false;

    // isUnique() leaves out records, and a process ID that could be a port.
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const QList<OwnerHint> hints = registry.ownerHints(registry.byName("plain"), value);
    return std::ranges::any_of(hints, [](const OwnerHint& hint) { return hint.name == "pid"; });
}

bool restsOnlyOnValue(const LockRecord& lock)
{
    const bool hasNoVerdict = verdictOf(lock) == Verdict::None && lock.type == KeyType::String && lock.hasToken;
    if (!hasNoVerdict || !isTokenOrProcess(lock.token))
        return false;

    const KeySample sample { lock.key, lock.token, lock.hasDeadline() ? lock.lease.count() : -1 };
    return FamilyRegistry::instance().recogniseWithLostTtl(sample).id == FamilyId::None;
}

} // namespace lockscope
