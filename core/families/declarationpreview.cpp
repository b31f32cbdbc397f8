// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/declarationpreview.h"

#include "families/declared/declaredfamily.h"

#include <algorithm>

namespace lockscope {

DiscoveryOptions previewOptions(const std::shared_ptr<const FamilyRegistry>& registry)
{
    DiscoveryOptions options;
    options.registry = registry;
    options.sightDeclared = true;
    for (const FamilyId id : registry->declaredIds()) {
        for (const NamePattern& pattern : registry->declared(id)->declaration().keys)
            options.matches += pattern.glob();
    }
    for (const GroupDeclaration& group : registry->groups()) {
        for (const NamePattern& pattern : group.keys)
            options.matches += pattern.glob();
    }
    return options;
}

bool isPreviewComplete(const DiscoveryReport& report)
{
    return report.server.completeness.complete
        && std::max(report.sightings.size(), report.groupSightings.size()) < mostSightings;
}

QList<UnmatchedDeclaration> unmatchedDeclarations(const FamilyRegistry& registry, const DiscoveryReport& report)
{
    QList<UnmatchedDeclaration> unmatched;
    if (!isPreviewComplete(report))
        return unmatched;
    for (const FamilyId id : registry.declaredIds()) {
        const FamilyDeclaration& family = registry.declared(id)->declaration();
        if (std::ranges::count(report.sightings, id, &FamilySighting::family) == 0)
            unmatched.append({ family.name, family.line, family.keyTexts });
    }
    for (const GroupDeclaration& group : registry.groups()) {
        if (std::ranges::count(report.groupSightings, group.name, &GroupSighting::group) == 0)
            unmatched.append({ group.name, group.line, group.keyTexts, true });
    }
    return unmatched;
}

} // namespace lockscope
