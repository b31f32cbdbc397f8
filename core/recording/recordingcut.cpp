// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/recordingcut.h"

#include "base/text/bytetext.h"
#include "base/text/randomtext.h"
#include "base/text/shortkey.h"
#include "recording/historytext.h"
#include "recording/recordingtext.h"
#include "recording/selectedholders.h"
#include "recording/wholerecording.h"

namespace lockscope {

namespace {

/// An export is made for other people, so it has the short form of a key that may contain a session ID.
QByteArray exportedKey(const QByteArray& key)
{
    if (isShortKey(key))
        return key;
    const QByteArray shortForm = shortKeyText(key).toUtf8();
    return isShortKey(shortForm) ? shortForm : key;
}

/// A pattern has no short form, so a selection with random text in a pattern is left out.
LockSelection exportedSelection(LockSelection selection)
{
    if (std::ranges::any_of(selection.matches, [](const QByteArray& glob) { return exportedKey(glob) != glob; }))
        return {};
    selection.key = selection.key.transform(exportedKey);
    return selection;
}

std::shared_ptr<const LockDoubts> exportedDoubts(LockDoubts doubts)
{
    doubts.pattern = exportedKey(doubts.pattern);
    return std::make_shared<const LockDoubts>(std::move(doubts));
}

/// Whether `text` repeats random text of the key, as the owner of a session's lock can.
bool repeatsRandomTextOf(const QString& text, const QByteArray& key)
{
    const QString shown = displayText(key);
    return std::ranges::any_of(randomTextsIn(shown),
        [&](const RandomText& random) { return text.contains(QStringView(shown).sliced(random.start, random.size)); });
}

/// Others for the words of names: `a`, `b`… `z`, `aa`.
class HiddenNames {
public:
    [[nodiscard]] QByteArray wordFor(const QByteArray& word)
    {
        const auto known = m_words.constFind(word);
        if (known != m_words.constEnd())
            return *known;
        QByteArray hidden;
        for (qsizetype number = m_words.size() + 1; number > 0; number = (number - 1) / 26)
            hidden.prepend(char('a' + (number - 1) % 26));
        return *m_words.insert(word, hidden);
    }
    /// What separates its words stays.
    [[nodiscard]] QByteArray nameFor(const QByteArray& name)
    {
        QByteArray hidden;
        QByteArray word;
        for (const char c : name) {
            if (QByteArrayView(":/|.{}-_").contains(c)) {
                hidden += (word.isEmpty() ? QByteArray() : wordFor(word)) + c;
                word.clear();
            } else {
                word += c;
            }
        }
        return hidden + (word.isEmpty() ? QByteArray() : wordFor(word));
    }
    /// A serial number, because anybody could test a guess of the token against a fingerprint.
    [[nodiscard]] TokenPrint printFor(TokenPrint print)
    {
        if (print != 0 && !m_prints.contains(print))
            m_prints.insert(print, TokenPrint(m_prints.size() + 1));
        return m_prints.value(print);
    }

private:
    QHash<TokenPrint, TokenPrint> m_prints;
    QHash<QByteArray, QByteArray> m_words;
};

/// Tokens of the past are prints already.
class PastTokens final : public TokenSource {
public:
    explicit PastTokens(HiddenNames* hidden)
        : m_hidden(hidden)
    {
    }
    void readFrom(EntryReader& reader) { m_reader = &reader; }
    /// The key of the lock whose tokens follow.
    void setKey(const QByteArray& key) { m_key = key; }
    [[nodiscard]] TokenPrint printOf(const PublicToken& token) override
    {
        const TokenPrint print = printShownAs(token.bytes()).value_or(0);
        return m_hidden ? m_hidden->printFor(print) : print;
    }
    [[nodiscard]] RecordedHolder holderOf(const PublicToken& token) override
    {
        const RecordedHolder* known = m_reader->holderOf(printShownAs(token.bytes()).value_or(0));
        RecordedHolder holder = known ? *known : RecordedHolder();
        if (m_hidden)
            holder.tokenPrefix.clear();
        for (OwnerHint& hint : holder.owner) {
            if (m_hidden)
                hint.value = QString::fromLatin1(m_hidden->wordFor(hint.value.toUtf8()));
            else if (repeatsRandomTextOf(hint.value, m_key))
                hint.value = withShortKeys(hint.value, { m_key });
        }
        return holder;
    }

private:
    HiddenNames* m_hidden;
    EntryReader* m_reader = nullptr;
    QByteArray m_key;
};

/// Copies the wanted entries, segment by segment. A segment that began before the wanted time starts with the locks
/// that were live at that time.
class Cutter final : public Recording::Visitor {
public:
    Cutter(const CutOptions& options, const std::optional<SelectedHolders>& holders, qint64 sinceMs,
        std::unique_ptr<SegmentWriter> segments)
        : m_options(options)
        , m_holders(holders)
        , m_sinceMs(sinceMs)
        , m_segments(std::move(segments))
        , m_tokens(options.hidesNames ? &m_names : nullptr)
        , m_entries(m_tokens, [this](QByteArrayView entries) { note(m_segments->append(entries)); })
    {
    }

    void onSegment(std::shared_ptr<EntryReader> reader, bool goesOn, qint64 knownUntilMs) override
    {
        endSegment(knownUntilMs, false);
        m_reader = std::move(reader);
        m_tokens.readFrom(*m_reader);
        m_goesOn = goesOn && m_hasBegun;
        m_knownUntilMs = knownUntilMs;
        m_scope = {};
        m_slots.each([](quint32 /*slot*/, Copied& copied) { copied = {}; });
    }
    [[nodiscard]] bool wantsMore() const override { return m_written.has_value(); }
    [[nodiscard]] bool wants(const RecordedName& name) override
    {
        return m_options.wanted.accepts(name.key, name.database, name.family)
            && (!m_holders || m_holders->everHeld(name));
    }
    void onTime(qint64 nextMs) override
    {
        // Once the export has begun, a clock that was set back must not interrupt it.
        if (!m_isOpen && (nextMs >= m_sinceMs || m_hasBegun))
            m_reader->nowMs() == 0 ? beginSegment(nextMs) : beginWithState();
        if (m_isOpen)
            m_entries.setTime(nextMs);
    }
    void onScope(const RecordedScope& scope) override
    {
        m_scope = scope;
        if (m_isOpen)
            writeScope(false);
    }
    void onStatus(const WatchStatus& status) override
    {
        m_status = status;
        if (m_options.hidesNames)
            hideServers();
        if (m_isOpen)
            m_entries.status(m_status);
    }
    void onName(quint32 slot, bool /*isSame*/) override { m_slots.at(slot) = {}; }
    void onLock(quint32 slot) override
    {
        if (m_isOpen)
            copyLock(slot);
    }
    void onGone(quint32 slot) override
    {
        if (!m_isOpen || (m_holders && !m_slots.at(slot).isHeld))
            return;
        named(slot).lock = {};
        m_slots.at(slot).isHeld = false;
        m_entries.gone(slot);
    }
    void onEvent(const RecordedEvent& event) override
    {
        const std::optional<RecordedEvent> wanted
            = m_holders ? m_holders->reduce(event, m_slots.at(event.slot).isHeld) : event;
        if (!m_isOpen || !wanted)
            return;
        Copied& copied = named(event.slot);
        copied.isHeld = !endsLock(event);
        LockEvent replayed = eventOf(*wanted, m_reader->nowMs());
        replayed.hold = { .heldMs = wanted->heldMs, .isStartKnown = true, .isAmbiguous = wanted->isAmbiguous };
        replayed.id = { event.slot, 1 };
        m_entries.event(replayed);
        if (endsLock(event))
            copied.lock = {};
        else if (m_holders && wanted->kind == LockEventKind::HolderChanged && !wanted->token && !wanted->previous)
            onGone(event.slot);
    }
    void onGap(const RecordedGap& gap) override
    {
        if (m_isOpen)
            m_entries.gap(gap);
    }
    void onClockSet(qint64 byMs) override
    {
        if (m_isOpen)
            m_entries.clockSet(byMs);
    }
    void onStateEnds() override
    {
        if (m_isOpen)
            m_entries.stateEnds();
    }
    void onDamage() override
    {
        if (!m_isOpen && m_hasBegun) // nothing of this segment could be read
            beginSegment(m_knownUntilMs);
        if (m_isOpen)
            m_entries.damage();
        else
            m_beginsWithDamage = true;
    }

    /// `continues`: the source goes on after `knownUntilMs`.
    [[nodiscard]] Status finish(qint64 knownUntilMs, bool continues)
    {
        endSegment(knownUntilMs, continues);
        if (m_written && !m_hasBegun && m_beginsWithDamage)
            return fail(ErrorKind::Unreadable, gapText({ 0, 0, GapReason::Damaged }));
        if (m_written && !m_hasBegun)
            return fail(ErrorKind::NoSuchKey, RecordingText::tr("nothing was recorded at that time"));
        return m_written;
    }

private:
    struct Copied {
        SharedLock lock; ///< as written last; null: the next record is written in full
        bool isNamed = false;
        bool isHeld = false; ///< according to the export
    };

    void note(const Status& status)
    {
        if (m_written)
            m_written = status;
    }
    void beginSegment(qint64 atMs)
    {
        note(m_segments->beginSegment(atMs, !m_goesOn, 0));
        m_isOpen = m_hasBegun = true;
        m_entries.restart(atMs);
        if (std::exchange(m_beginsWithDamage, false) && atMs > m_sinceMs)
            m_entries.gap({ 0, atMs, GapReason::Damaged });
        writeScope(false);
    }
    void beginWithState()
    {
        beginSegment(m_sinceMs);
        m_entries.status(m_status);
        m_reader->eachLive([this](quint32 slot, const RecordedName&, const RecordedLock&) { copyLock(slot); });
        m_entries.stateEnds();
    }
    void endSegment(qint64 knownUntilMs, bool continues)
    {
        if (!m_isOpen && m_reader && m_reader->nowMs() > 0 && knownUntilMs >= m_sinceMs)
            beginWithState(); // nothing changed in the wanted time
        if (!std::exchange(m_isOpen, false))
            return;
        if (continues || m_scope.sourceContinues)
            writeScope(true);
        m_entries.flush();
        note(m_segments->appendDigest(m_entries.takeDigest()));
        note(m_segments->tick(knownUntilMs));
    }
    void writeScope(bool continues)
    {
        RecordedScope scope { m_scope.filters, continues };
        if (!m_options.wanted.isEverything())
            scope.filters.append({ m_options.wanted, true });
        for (RecordedFilter& filter : scope.filters)
            filter.selection = exportedSelection(filter.selection);
        if (m_options.hidesNames && !scope.filters.isEmpty())
            scope.filters = { { LockSelection(), true } };
        if (m_holders || std::ranges::any_of(m_scope.filters, &RecordedFilter::isOfHolders))
            scope.filters.append({ LockSelection(), true, true });
        if (continues || !scope.filters.isEmpty())
            m_entries.scope(scope);
    }
    Copied& named(quint32 slot)
    {
        Copied& copied = m_slots.at(slot);
        m_tokens.setKey(m_reader->nameOf(slot).key);
        if (std::exchange(copied.isNamed, true))
            return copied;
        RecordedName name = m_reader->nameOf(slot);
        name.key = m_options.hidesNames ? m_names.nameFor(name.key) : exportedKey(name.key);
        m_entries.name(slot, name);
        return copied;
    }
    void copyLock(quint32 slot)
    {
        const std::optional<RecordedLock> wanted
            = m_holders ? m_holders->reduce(m_reader->lockIn(slot)) : m_reader->lockIn(slot);
        if (!wanted)
            return onGone(slot);
        Copied& copied = named(slot);
        copied.isHeld = true;
        LockRecord record = recordOf(slot, m_reader->nameOf(slot), FamilyId::None, *wanted, nullptr);
        if (m_options.hidesNames)
            record.extras.set(&LockExtras::doubts, {});
        else if (record.extras->doubts)
            record.extras.set(&LockExtras::doubts, exportedDoubts(*record.extras->doubts));
        m_entries.lock(record, copied.lock ? &*copied.lock : nullptr, pastTime(m_entries.nowMs()));
        copied.lock = SharedLock(std::move(record));
    }
    void hideServers()
    {
        // The number changes with the address, so that a failover remains visible.
        const auto hide = [this](QString& name) {
            if (!m_servers.contains(name))
                m_servers.append(name);
            name = RecordingText::tr("server %1").arg(m_servers.indexOf(name) + 1);
        };
        for (NodeStatus& node : m_status.nodes) {
            hide(node.name);
            node.identity = {};
        }
        for (Error& trouble : m_status.troubles)
            hide(trouble.endpoint);
        if (!m_status.followedFrom.isEmpty())
            hide(m_status.followedFrom);
        m_status.error.reset();
    }

    const CutOptions& m_options;
    const std::optional<SelectedHolders>& m_holders; // empty: all
    const qint64 m_sinceMs;
    const std::unique_ptr<SegmentWriter> m_segments;
    HiddenNames m_names;
    QStringList m_servers;
    PastTokens m_tokens;
    EntryWriter m_entries;
    std::shared_ptr<EntryReader> m_reader;
    SlotTable<Copied> m_slots;
    WatchStatus m_status;
    RecordedScope m_scope; // of the source's segment
    Status m_written; // the first error
    qint64 m_knownUntilMs = 0; // before the source's segment
    bool m_beginsWithDamage = false;
    bool m_isOpen = false; // the source's segment has a counterpart
    bool m_hasBegun = false;
    bool m_goesOn = false;
};

} // namespace

Status cutRecording(Recording& recording, const CutOptions& options, const QString& file)
{
    const Recording::Range range { options.wanted.in(recording).sinceMs, options.wanted.untilMs };
    const qint64 beginMs = std::max<qint64>(range.sinceMs, 1);
    std::optional<SelectedHolders> holders;
    if (!options.wanted.holder.isEmpty())
        holders.emplace(historyOf(recording, options.wanted));
    if (holders && holders->isEmpty() && !recording.wasEnded())
        return fail(ErrorKind::NoSuchKey, RecordingText::tr("no locks were recorded for that holder"));
    return replaceRecording(file, beginMs, [&](std::unique_ptr<SegmentWriter> segments) -> Status {
        Cutter cutter(options, holders, beginMs, std::move(segments));
        Recording::Place place;
        recording.visit(range, place, cutter);
        if (recording.wasEnded())
            return fail(ErrorKind::Cancelled);
        return cutter.finish(place.knownUntilMs, recording.continuesAfter(range, place));
    });
}

} // namespace lockscope
