// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/earliersightings.h"

#include "memory/othernames.h"
#include "recording/evidencefile.h"

namespace lockscope {

void addEarlierSightings(QueryMatcher& matcher, const QList<ConnectionSpec>& specs, const Recall& recall)
{
    const EvidenceMoment now = EvidenceMoment::of(SystemClock::instance());
    const auto add = [&](const QList<ServerIdentity>& servers, const LockPlace& place, SteadyTime seenAt) {
        if (seenAt == unknownTime || now.wallOf(seenAt) < recall.memory->sinceMs
            || !isInherited(recall.lineage.originOf(servers)))
            return;
        matcher.add({ .database = place.first,
            .key = place.second,
            .fit = matcher.query().fit(place.second),
            .isLock = true,
            .lastHeldMs = now.wallOf(seenAt) });
    };

    for (const QList<EvidenceFiles> names = filesOfAllNames(specs, recall.lineage);
         const EvidenceFiles& files : names) {
        const LedgerEntries entries = EvidenceFile(files.evidence).takeChanges();
        for (auto entry = entries.begin(); entry != entries.end(); ++entry)
            add(entry->servers, entry.key(), entry->hold.observedUntil);

        const StoredAges ages = readAges(files.ages, now).value_or(StoredAges());
        for (const LockRecord& hold : ages.holds)
            add(ages.servers, { hold.database, hold.key }, hold.verifiedAt);
    }
}

} // namespace lockscope
