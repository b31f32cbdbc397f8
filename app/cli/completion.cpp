// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/completion.h"

#include "base/config/typedbytes.h"
#include "base/lookup.h"
#include "base/text/bytetext.h"
#include "cli/commandline.h"
#include "cli/grammar.h"
#include "cli/session/session.h"
#include "connections/savedconnections.h"
#include "families/familyfilewatcher.h"
#include "families/familyregistry.h"
#include "families/model/lockact.h"
#include "lab/stressrun.h"
#include "locks/changes/lockmirror.h"

#include <QBuffer>

#include <algorithm>

namespace lockscope::cli {

namespace {

/// How long somebody waits who has pressed Tab.
constexpr Milliseconds proposalPatience { 1500 };

/// Where the cursor is in the grammar.
struct Place {
    const CommandWord* command = nullptr;
    const OptionWord* option = nullptr; ///< whose value is being typed
    qsizetype arguments = 0; ///< before the cursor
    bool isForeign = false; ///< no command of ours
    bool isBehindDashes = false;
    QStringList target; ///< the options that say which server
};

/// Of this command, of every one, or of any: options may stand before the command.
const OptionWord* findOption(const Grammar& grammar, const Place& place, const QString& word)
{
    const QString name = word.section(u'=', 0, 0);
    const auto findIn = [&name](const std::vector<OptionWord>& options) -> const OptionWord* {
        return findBy(options, name, &OptionWord::name);
    };
    const OptionWord* found = place.command ? findIn(place.command->options) : nullptr;
    if (!found)
        found = findIn(grammar.options);
    for (auto command = grammar.commands.begin(); !found && command != grammar.commands.end(); ++command)
        found = findIn(command->options);
    return found;
}

Place placeBehind(const Grammar& grammar, const QStringList& words)
{
    static const QStringList targetOptions { QStringLiteral("--uri"), QStringLiteral("--connection"),
        QStringLiteral("--password-file"), QStringLiteral("--families-file"), QStringLiteral("--db"),
        QStringLiteral("-u"), QStringLiteral("-h"), QStringLiteral("-p"), QStringLiteral("-s"), QStringLiteral("-n"),
        QStringLiteral("-a"), QStringLiteral("--user"), QStringLiteral("--tls"), QStringLiteral("--cacert"),
        QStringLiteral("--sni"), QStringLiteral("--insecure") };
    Place place;
    bool isTarget = false;
    for (const QString& word : words) {
        if (place.option) {
            if (isTarget)
                place.target += word;
            place.option = nullptr;
        } else if (word == QLatin1StringView("--")) {
            place.isBehindDashes = true;
        } else if (!place.isBehindDashes && word.startsWith(u'-')) {
            const OptionWord* option = findOption(grammar, place, word);
            isTarget = option && targetOptions.contains(option->name);
            if (isTarget)
                place.target += word;
            if (option && !option->value.isEmpty() && !word.contains(u'='))
                place.option = option;
        } else if (!place.command && !place.isForeign) {
            const auto found = std::ranges::find(grammar.commands, word, &CommandWord::name);
            place.isForeign = found == grammar.commands.end();
            place.command = place.isForeign ? nullptr : &*found;
        } else {
            ++place.arguments;
        }
    }
    return place;
}

bool startsSandbox(const Invocation& invocation)
{
    const QList<ConnectionSpec>& specs = invocation.deployment.specs;
    return std::ranges::contains(specs, Topology::Sandbox, &ConnectionSpec::topology);
}

/// A program that prints the password may open a dialog for its own.
bool needsPasswordCommand(const QStringList& target)
{
    const qsizetype at = target.indexOf(QStringLiteral("--connection"));
    if (at < 0)
        return false;
    const Result<SavedConnections> book = SavedConnectionsFile().load();
    const Result<SavedConnection> found = book ? book->find(target.value(at + 1)) : fail(book.error());
    return !found || found->passwordSource == PasswordSource::Command;
}

/// The key as the command line takes it back. As a plain argument, a key that begins with a dash would be an option.
QString proposedKey(const QByteArray& key, const Place& place, bool isOptionValue)
{
    if (isOptionValue)
        return escapedText(key);
    if (key.startsWith('-') && !place.isBehindDashes)
        return QStringLiteral("--key=") + escapedText(key);
    return unmaskedText(key).toUtf8() == key ? displayText(key) : escapedText(key);
}

/// What one look finds in the time that somebody waits; it sends nothing that writes.
void addLiveKeys(Proposals& proposals, const Place& place, bool isOptionValue = false)
{
    if (needsPasswordCommand(place.target))
        return;
    Result<ParsedCommandLine> parsed
        = parseCommandLine(place.target + QStringList { QStringLiteral("--read-only"), QStringLiteral("list") });
    if (!parsed || startsSandbox(parsed->command->invocation()))
        return;
    Invocation& invocation = parsed->command->invocation();
    WatchOptions& watch = invocation.deployment.watch;
    watch.follow = false;
    watch.keepEvents = false;
    QBuffer unseen;
    unseen.open(QIODevice::ReadWrite);
    Session session(invocation, { &unseen, &unseen });
    if (!session.open())
        return;
    const auto add = [&](const LockRecord& lock) {
        proposals.add(proposedKey(lock.key, place, isOptionValue), lock.extras->owner);
    };
    LockMirror locks;
    if (const auto whole = session.await(session.deployment().completeSnapshot(), proposalPatience); whole) {
        for (const LockRecord& lock : whole->locks)
            add(lock);
        return;
    }
    while (std::optional<LockDelta> delta = session.deployment().takeDelta())
        locks.apply(*delta);
    locks.each([&add](const SharedLock& lock) { add(*lock); });
}

void addConnections(Proposals& proposals)
{
    const Result<SavedConnections> book = SavedConnectionsFile().load();
    if (!book)
        return;
    for (const SavedConnection& connection : book->connections) {
        const bool isGrouped = !connection.group.isEmpty();
        proposals.add(isGrouped ? QString(connection.group + u'/' + connection.name) : connection.name,
            connection.uris().join(u' '));
    }
}

void addFamilies(Proposals& proposals, const Place& place)
{
    const qsizetype at = place.target.indexOf(QStringLiteral("--families-file"));
    FamilyFileWatcher file(at < 0 ? standardFamilyFile() : place.target.value(at + 1));
    file.load();
    for (const QByteArray& name : FamilyRegistry::instance().names())
        proposals.add(QString::fromUtf8(name));
}

/// The values of an option: what its table says, and what only this machine or the server knows.
Proposals valuesOf(const OptionWord& option, const Place& place)
{
    Proposals proposals;
    const auto addChoices = [&proposals](const QList<StressChoice>& choices) {
        for (const StressChoice& choice : choices)
            proposals.add(QString::fromLatin1(choice.name), choice.summary);
    };
    if (option.value.contains(u'|')) {
        for (const QString& choice : option.value.split(u'|'))
            proposals.add(choice);
    } else if (option.value == QLatin1StringView("FILE")) {
        proposals.kind = "files";
    } else if (option.value == QLatin1StringView("KEY")) {
        addLiveKeys(proposals, place, true);
    } else if (option.name == QLatin1StringView("--connection") || option.name == QLatin1StringView("--deployment")) {
        addConnections(proposals);
    } else if (option.name == QLatin1StringView("--family")) {
        addFamilies(proposals, place);
    } else if (option.name == QLatin1StringView("--environment")) {
        for (const Environment environment :
            { Environment::Production, Environment::Staging, Environment::Development })
            proposals.add(environmentName(environment));
    } else if (option.name == QLatin1StringView("--act")) {
        for (int act = 0; act < lockActCount; ++act)
            proposals.add(lockActName(LockAct(act)));
    } else if (option.name == QLatin1StringView("--strategy") || option.name == QLatin1StringView("--compare")) {
        addChoices(stressStrategies());
    } else if (option.name == QLatin1StringView("--fault")) {
        addChoices(stressFaults());
    }
    return proposals;
}

} // namespace

Proposals proposalsFor(const QStringList& words)
{
    const Grammar grammar = readGrammar();
    const QString& typed = words.last();
    const Place place = placeBehind(grammar, words.first(words.size() - 1));
    if (place.option)
        return valuesOf(*place.option, place);
    Proposals proposals;
    const auto addOptions = [&proposals](const std::vector<OptionWord>& options) {
        for (const OptionWord& option : options) {
            // A command that writes describes --arm itself.
            if (!std::ranges::contains(proposals.words, option.name, &std::pair<QString, QString>::first))
                proposals.add(option.name, option.summary);
        }
    };
    if (!place.isBehindDashes && typed.startsWith(u'-')) {
        const OptionWord* option = typed.contains(u'=') ? findOption(grammar, place, typed) : nullptr;
        if (option) {
            proposals = valuesOf(*option, place);
            for (auto& [word, meaning] : proposals.words)
                word.prepend(QString(option->name + u'='));
            return proposals;
        }
        if (place.command)
            addOptions(place.command->options);
        addOptions(grammar.options);
    } else if (!place.command && !place.isForeign) {
        for (const CommandWord& command : grammar.commands)
            proposals.add(command.name, command.summary);
    } else if (place.isBehindDashes && place.command
        && place.command->synopsis.contains(QLatin1StringView("-- COMMAND"))) {
        proposals.kind = "command";
    } else if (place.arguments == 0 && place.command && place.command->synopsis.contains(QLatin1StringView("KEY"))) {
        addLiveKeys(proposals, place);
    }
    return proposals;
}

} // namespace lockscope::cli
