// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/keysnapshot.h"
#include "lab/checks/proxiedcommand.h"

#include <QHash>
#include <QSet>

#include <functional>
#include <memory>
#include <vector>

namespace lockscope {

template <typename Item, typename Predicate> [[nodiscard]] QList<Item> itemsWhere(QList<Item> items, Predicate isWanted)
{
    items.removeIf([&isWanted](const Item& item) { return !std::invoke(isWanted, item); });
    return items;
}

/// The first item with each value of `projection`, in order.
template <typename Item, typename Projection>
[[nodiscard]] QList<Item> firstOfEach(const QList<Item>& items, Projection projection)
{
    QSet<std::decay_t<std::invoke_result_t<Projection, const Item&>>> known;
    QList<Item> firsts;
    for (const Item& item : items) {
        known.insert(std::invoke(projection, item));
        if (known.size() > firsts.size())
            firsts.append(item);
    }
    return firsts;
}

struct ProgramKey {
    int database = 0;
    QByteArray name {};
    friend bool operator==(const ProgramKey&, const ProgramKey&) = default;
    friend size_t qHash(const ProgramKey& key, size_t seed = 0) { return qHashMulti(seed, key.database, key.name); }
};
using ProgramKeys = QList<ProgramKey>;
[[nodiscard]] inline ProgramKey programKeyOf(const SnapshotKey& state) { return { state.database, state.name }; }

/// The name, fit for display.
[[nodiscard]] QString programKeyText(const QByteArray& name);

/// Bounds the effort for a program that creates thousands of keys.
inline constexpr qsizetype mostComparedKeys = 200;

/// One command or one whole transaction of a program, and what it did.
struct ProgramStep {
    /// Never empty; the last one has the step's reply. Long arguments are replaced by their digests.
    std::vector<std::shared_ptr<ProxiedCommand>> commands {};
    QByteArray shape {}; ///< identifies the step in other runs: its database, commands, scripts and first keys
    int database = 0;
    ProgramKeys keys {};
    ProgramKeys blindlyWritten {}; ///< those of `keys` that the step writes whatever their values are
    // What the step would do to those of `keys` that exist, going by its commands or by the source of its script.
    ProgramKeys mayDelete {};
    ProgramKeys mayRenew {};
    bool isQueued = false; ///< part of a transaction, which becomes one step at its EXEC
    bool isConditional = false; ///< it can create a key only if that is absent
    bool isSwap = false; ///< it reads and overwrites a key atomically, which also counts as conditional
    bool followsRead = false; ///< a plain SET of a key that the run has read before
    bool mayCompare = false; ///< its effect can depend on a key's value
    bool hasWriteCommand = false; ///< a script does not count
    bool mayReadClock = false; ///< its script calls TIME
    bool mayReadTtl = false; ///< its effect or its reply can depend on how much of a TTL is left
    /// Of `keys`. Empty unless the step is conditional, follows a read, names a key that may be a lock, or is one of
    /// the first writes of an undisturbed run.
    KeySnapshot before {};
    KeySnapshot after {};

    [[nodiscard]] const QByteArray& name() const { return commands.back()->words.constFirst(); }
    [[nodiscard]] const QByteArray& reply() const { return commands.back()->reply; }
    [[nodiscard]] SteadyTime sentAt() const { return commands.back()->sentAt; }
    [[nodiscard]] QByteArrayList words() const; ///< of all commands
    /// The words that look like options. Longer words and other numbers are mostly tokens, counts or times.
    [[nodiscard]] QByteArrayList options() const;
    [[nodiscard]] bool isBlocking() const;
    [[nodiscard]] bool hasSucceeded() const { return !reply().isEmpty() && !reply().startsWith('-'); }
    [[nodiscard]] bool hasNilReply() const;
    [[nodiscard]] bool hasWritten() const;
    /// Whether an argument is the name of one of `keys`.
    [[nodiscard]] bool isKey(const QByteArray& word) const { return names({ database, word }); }
    /// Whether the step only asks for a key's value, existence or TTL.
    [[nodiscard]] bool isRead() const;
    /// Whether the step, or its reply, can depend on a key's value.
    [[nodiscard]] bool readsValue() const;
    [[nodiscard]] bool isPlainSet() const;

    [[nodiscard]] bool names(const ProgramKey& key) const { return keys.contains(key); }
    [[nodiscard]] bool mayWrite(const ProgramKey& key) const { return names(key) && (hasWriteCommand || mayCompare); }
    /// Identifies what the step does to the key in any run: its commands, scripts and conditions, without other keys.
    [[nodiscard]] QByteArray verbOn(const ProgramKey& key) const;
    /// Null if the key was absent, or was not read.
    [[nodiscard]] const SnapshotKey* stateBefore(const ProgramKey& key) const;
    [[nodiscard]] const SnapshotKey* stateAfter(const ProgramKey& key) const;
    [[nodiscard]] bool acquires(const ProgramKey& key) const;
    [[nodiscard]] ProgramKeys acquiredKeys() const;
    /// Whether the step created the key, or gave it another value.
    [[nodiscard]] bool storesValue(const ProgramKey& key) const;
    [[nodiscard]] bool releases(const ProgramKey& key) const;
    /// Whether the step made the key expire clearly sooner.
    [[nodiscard]] bool shortens(const ProgramKey& key) const;
    /// Whether the step only gave the key a TTL, which completes or repairs an acquisition.
    [[nodiscard]] bool setsFirstTtl(const ProgramKey& key) const;
    /// Whether the step changed the value or the TTL of the existing key, or deleted it. An expiry does not count.
    [[nodiscard]] bool changes(const ProgramKey& key) const;
    /// Whether the step names a key that was absent, or that expired meanwhile, so that its effect cannot be seen.
    [[nodiscard]] bool misses(const ProgramKey& key) const;
    /// Whether the step would have deleted the key, had the key still existed.
    [[nodiscard]] bool releasesInVain(const ProgramKey& key) const;
    [[nodiscard]] bool deletes(const ProgramKey& key) const { return releases(key) || releasesInVain(key); }
    /// Unknown if the key was absent, or may have expired.
    [[nodiscard]] LockHarm harmToHolder(const ProgramKey& key) const;
    [[nodiscard]] bool harms(const ProgramKey& key) const;
};

/// What a command or a script contains. A value.
struct SpelledCommands {
    bool deletes = false;
    bool renews = false;
    bool readsClock = false;
    bool readsTtl = false;
};
/// By the SHA-1 of each script, in lower case. A run may call a script that only an earlier run has loaded.
using ProgramScripts = QHash<QByteArray, SpelledCommands>;

/// Turns commands into steps, and follows the database and the transaction of each connection.
class ProgramStepReader {
public:
    /// `writeCommands`: their names in upper case. The readers of one server share `scripts`, in one thread.
    explicit ProgramStepReader(
        QSet<QByteArray> writeCommands, std::shared_ptr<ProgramScripts> scripts = std::make_shared<ProgramScripts>())
        : m_writeCommands(std::move(writeCommands))
        , m_scripts(std::move(scripts))
    {
    }

    /// `words` are those of respCommandWords(), and may be empty.
    [[nodiscard]] ProgramStep read(int connection, const QByteArrayList& words);

private:
    struct ConnectionState {
        int database = 0;
        bool isWatching = false;
        std::optional<ProgramStep> transaction;
    };

    [[nodiscard]] ProgramStep describe(int database, const QByteArrayList& words) const;
    void learnScript(const QByteArrayList& words);
    void followReads(ProgramStep& step);

    const QSet<QByteArray> m_writeCommands;
    const std::shared_ptr<ProgramScripts> m_scripts;
    QHash<int, ConnectionState> m_connections;
    QSet<ProgramKey> m_readKeys;
    qsizetype m_setsAfterRead = 0;
};

} // namespace lockscope
