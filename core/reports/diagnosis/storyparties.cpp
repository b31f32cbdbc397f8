// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/storyparties.h"

#include "families/model/ownerhints.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct StoryPartyText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Story)
};

QList<OwnerHint> hintsOfParty(QList<OwnerHint> hints, const QByteArrayList& names)
{
    hints.removeIf([&names](const OwnerHint& hint) { return !names.contains(hint.name); });
    return hints;
}

/// Numbers the names in the order of their first use.
class StoryNameNumbers {
public:
    [[nodiscard]] qsizetype of(const QString& name)
    {
        if (!m_names.contains(name))
            m_names += name;
        return m_names.indexOf(name) + 1;
    }

private:
    QStringList m_names;
};

class StoryPartyNamer {
public:
    StoryPartyNamer(const StoryParties& recorded, bool hidesClients)
        : m_recorded(recorded)
        , m_hidesClients(hidesClients)
    {
    }

    void rename(QString& client)
    {
        if (client.isEmpty())
            return;

        StoryParty party = m_recorded.value(client, { StoryParty::Kind::Client, client });
        if (party.kind == StoryParty::Kind::Lock) {
            client = StoryPartyText::tr("holder of %1").arg(party.name);
        } else if (party.kind == StoryParty::Kind::Unidentified && m_hidesClients) {
            client = StoryPartyText::tr("holder of token %1").arg(m_tokens.of(client));
            party.name.clear();
        } else if (party.kind == StoryParty::Kind::Unidentified) {
            client = StoryPartyText::tr("holder of token %1").arg(client);
        } else if (m_hidesClients) {
            party.name = StoryPartyText::tr("client %1").arg(m_clients.of(party.name));
            // The threads of a process must stay distinct, because they can hold one lock together.
            const qsizetype thread = m_threads[party.name].of(client);
            client = thread == 1 ? party.name : QString(party.name + u'.' + QString::number(thread));
        }
        m_parties.insert(client, party);
    }

    [[nodiscard]] const StoryParties& parties() const { return m_parties; }

private:
    const StoryParties& m_recorded;
    const bool m_hidesClients;
    StoryNameNumbers m_clients;
    StoryNameNumbers m_tokens;
    QHash<QString, StoryNameNumbers> m_threads; // by party
    StoryParties m_parties;
};

} // namespace

StoryParty partyOfHolder(const HistoryHolder& holder)
{
    const auto valueOf = [&holder](const char* name) { return hintsOfParty(holder.owner, { name }).value(0).value; };
    if (const QString lock = valueOf("lock"); !lock.isEmpty())
        return { StoryParty::Kind::Lock, lock };
    if (const QString client = valueOf("owner"); !client.isEmpty())
        return { StoryParty::Kind::Client, client };

    const QByteArray process = processKeyOf(QByteArray(), holder.owner);
    if (process.isEmpty())
        return { StoryParty::Kind::Unidentified, ownerText(hintsOfParty(holder.owner, { "host", "node" })) };

    const bool hasHostAndPid = !valueOf("host").isEmpty() && !valueOf("pid").isEmpty();
    return { StoryParty::Kind::Client,
        hasHostAndPid ? ownerText(hintsOfParty(holder.owner, { "host", "pid" }))
                      : QString::fromUtf8(process.sliced(processKeyPrefix.size())) };
}

StoryParties nameStoryParties(LockStory& story, const StoryParties& recorded, bool hidesClients)
{
    StoryPartyNamer namer(recorded, hidesClients);
    for (StoryEvent& event : story) {
        if (hidesClients)
            event.field.clear(); // a member's name may be its holder's
        namer.rename(event.client);
        namer.rename(event.other);
    }
    return namer.parties();
}

} // namespace lockscope
