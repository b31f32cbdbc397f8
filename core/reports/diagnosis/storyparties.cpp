// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/storyparties.h"

#include "assessment/ledger/processlabels.h"
#include "families/model/ownerhints.h"
#include "locks/evidence/contention.h"
#include "locks/evidence/processname.h"

#include <QCoreApplication>
#include <QRegularExpression>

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

/// TracedClient::process; empty if a trace would find none in the token.
QString processOfPartyHints(const QList<OwnerHint>& hints)
{
    if (!hintValue(hints, "host").isEmpty() && !hintValue(hints, "pid").isEmpty())
        return ownerText({ { "host", hintValue(hints, "host") }, { "pid", hintValue(hints, "pid") } });

    const QString token = hintValue(hints, "uuid") + u':' + hintValue(hints, "thread");
    return uuidProcessOf(token.toUtf8());
}

/// Recordings and stories store the name of a connection as text. This turns it into ClientDetail::Process.
StoryParty partyOfConnectionText(QString name)
{
    static const QRegularExpression address(QStringLiteral(R"((?:(\d+\.\d+\.\d+\.\d+)|\[([^\]]+)\]):\d+(\)?)$)"));
    return { StoryParty::Kind::Client, name.replace(address, QStringLiteral("\\1\\2\\3")) };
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
    StoryPartyNamer(const StoryParties& known, bool hidesClients, const HoldChart* chart)
        : m_known(known)
        , m_hidesClients(hidesClients)
        , m_clients(chart, hidesClients)
    {
    }

    void rename(QString& client)
    {
        if (client.isEmpty())
            return;

        StoryParty party = m_known.value(client, { StoryParty::Kind::Client, client });
        if (party.kind == StoryParty::Kind::Lock) {
            client = StoryPartyText::tr("holder of %1").arg(party.name);
        } else if (party.kind == StoryParty::Kind::Unidentified && m_hidesClients) {
            client = StoryPartyText::tr("holder of token %1").arg(m_tokens.of(client));
            party.name.clear();
        } else if (party.kind == StoryParty::Kind::Unidentified) {
            client = StoryPartyText::tr("holder of token %1").arg(client);
        } else if (m_hidesClients) {
            party.name = m_clients.nameOf(party.name);
            // The threads of a process must stay distinct, because they can hold one lock together.
            const qsizetype thread = m_threads[party.name].of(client);
            client = thread == 1 ? party.name : QString(party.name + u'.' + QString::number(thread));
        }
        m_parties.insert(client, party);
    }

    [[nodiscard]] const StoryParties& parties() const { return m_parties; }

private:
    const StoryParties& m_known;
    const bool m_hidesClients;
    ClientNamer m_clients;
    StoryNameNumbers m_tokens;
    QHash<QString, StoryNameNumbers> m_threads; // by party
    StoryParties m_parties;
};

} // namespace

void PartyFinder::addPlaces(const LockHistory& history)
{
    const OwnerHint* previous = nullptr; // the tokens of a process share their hints
    for (const QList<OwnerHint>& hints : history.owners) {
        if (hints.isEmpty() || std::exchange(previous, hints.constData()) == hints.constData())
            continue;

        if (hints.constLast().name == "traced_host")
            m_places.insert(processOfPartyHints(hints), hints.constLast().value);
    }
}

void PartyFinder::addPlaces(const TraceReport& trace)
{
    if (!trace.contention)
        return;

    for (const TracedClient& client : trace.contention->processes)
        m_places.insert(client.process, processPlaceText(client));
}

StoryParty PartyFinder::ofProcess(const QString& process) const
{
    return { StoryParty::Kind::Client, placedProcessName(m_places.value(process), process) };
}

StoryParty PartyFinder::ofHolder(const QList<OwnerHint>& hints) const
{
    if (const QString lock = hintValue(hints, "lock"); !lock.isEmpty())
        return { StoryParty::Kind::Lock, lock };
    if (const QString process = processOfPartyHints(hints); !process.isEmpty())
        return ofProcess(process);
    if (const QString client = hintValue(hints, "owner"); !client.isEmpty())
        return partyOfConnectionText(client);

    const QByteArray worker = processKeyOf(QByteArray(), hints);
    if (worker.isEmpty())
        return { StoryParty::Kind::Unidentified, ownerText(hintsOfParty(hints, { "host", "node" })) };
    return { StoryParty::Kind::Client, QString::fromUtf8(worker.sliced(processKeyPrefix.size())) };
}

StoryParty PartyFinder::ofClient(const TracedClient& client) const
{
    return client.process.isEmpty()
        ? StoryParty { StoryParty::Kind::Client, clientNameText(client, ClientDetail::Process) }
        : ofProcess(client.process);
}

StoryParty PartyFinder::ofEvent(const StoryEvent& event) const
{
    return event.process.isEmpty() ? partyOfConnectionText(event.client) : ofProcess(event.process);
}

StoryParties nameStoryParties(LockStory& story, const StoryParties& known, bool hidesClients, const HoldChart* chart)
{
    StoryPartyNamer namer(known, hidesClients, chart);
    for (StoryEvent& event : story) {
        if (hidesClients)
            event.field.clear(); // a member's name may be its holder's
        namer.rename(event.client);
        namer.rename(event.other);
    }
    return namer.parties();
}

} // namespace lockscope
