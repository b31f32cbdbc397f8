// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/holdersnapshot.h"

#include "families/fieldttl.h"
#include "families/model/elements.h"
#include "families/model/lockholders.h"
#include "families/model/ownerfield.h"
#include "operations/inspect/holderselection.h"
#include "operations/inspect/savedholder.h"
#include "operations/model/actanswer.h"

#include <algorithm>

namespace lockscope {

namespace {

/// One read. The pending reply handlers own it.
class HolderSnapshot : public std::enable_shared_from_this<HolderSnapshot> {
public:
    HolderSnapshot(Connection& connection, const Clock& clock, const LockFamily& family,
        const ForceReleaseTarget& target, UniqueFunction<void(Result<OldValue>)> handler)
        : m_connection(connection)
        , m_clock(clock)
        , m_family(family)
        , m_token(target.expectedToken)
        , m_ownerFields(target.ownerFields)
        , m_storage(family.holderStorage(target.expectedToken))
        , m_handler(std::move(handler))
    {
        m_sample.key = target.key;
    }
    void start();

private:
    void takeContext(Result<HolderContext> context);
    void save();
    [[nodiscard]] bool owns(const QByteArray& name) const;
    [[nodiscard]] SavedHolder savedHolder(const LockReading& reading) const;
    [[nodiscard]] bool needsWholeKey(const SavedHolder& saved, const LockReading& reading) const;
    void saveWholeKey() { readOldValue(m_connection, m_clock, m_sample.key, std::move(m_handler)); }
    void finish(OldValueState state)
    {
        m_value.state = state;
        m_handler(std::move(m_value));
    }

    Connection& m_connection;
    const Clock& m_clock;
    const LockFamily& m_family;
    QByteArray m_token;
    QList<OwnerField> m_ownerFields;
    HolderStorage m_storage;
    UniqueFunction<void(Result<OldValue>)> m_handler;
    KeySample m_sample;
    OldValue m_value;
    std::optional<Error> m_interruption;
};

void HolderSnapshot::start()
{
    const bool mayHaveFieldTtls = m_family.keyType() == KeyType::Hash && !m_connection.hasRefused("HPTTL");
    if (m_storage.names.isEmpty() && !mayHaveFieldTtls) {
        saveWholeKey();
        return;
    }
    const auto self = shared_from_this();
    m_sample.serverMs = m_clock.wallNow().toMSecsSinceEpoch();
    m_connection.send({ "TIME" }, [self](const Result<ReplyView>& reply) {
        if (reply && reply->size() == 2)
            self->m_sample.serverMs = reply->at(0).toInteger() * 1000 + reply->at(1).toInteger() / 1000;
    });
    m_connection.send({ "PTTL", m_sample.key }, [self](const Result<ReplyView>& reply) {
        if (!reply && interruptsSaving(reply.error()))
            self->m_interruption = reply.error();
        self->m_sample.ttlMs = self->m_value.ttlMs = reply ? reply->toInteger() : -2;
        self->m_value.readAtMs = self->m_clock.wallNow().toMSecsSinceEpoch();
    });
    readHolderContext(m_connection, m_sample.key, m_storage,
        [self](Result<HolderContext> context) { self->takeContext(std::move(context)); });
}

void HolderSnapshot::takeContext(Result<HolderContext> context)
{
    if (!context && interruptsSaving(context.error()))
        m_interruption = context.error();
    if (m_interruption) {
        m_handler(fail(*m_interruption));
        return;
    }

    if (m_storage.names.isEmpty() && (!context || !context->isComplete)) {
        saveWholeKey();
        return;
    }
    if (!context) {
        finish(OldValueState::Unreadable);
        return;
    }
    if (context->size == 0) {
        saveWholeKey();
        return;
    }
    m_value.type = QString(keyTypeName(context->type)).toLatin1();
    m_sample.type = context->type;
    m_sample.size = context->size;
    m_sample.elements = std::move(context->elements);
    if (!context->isComplete) {
        finish(OldValueState::TooLarge);
    } else if (m_sample.type == KeyType::Hash) {
        readLockFieldTtls(m_connection, m_sample.key, { m_sample.size, m_sample.elements, -1, {} }, false,
            [self = shared_from_this()](StructureReading hash) {
                if (hash.error)
                    return self->m_handler(fail(*hash.error));
                self->m_sample.elements = std::move(hash.elements);
                self->save();
            });
    } else {
        save();
    }
}

bool HolderSnapshot::owns(const QByteArray& name) const
{
    const QByteArray& prefix = m_storage.numberedPrefix;
    return m_storage.names.isEmpty() || m_storage.names.contains(name)
        || (!prefix.isEmpty() && name.startsWith(prefix) && isDigits(name.sliced(prefix.size())));
}

SavedHolder HolderSnapshot::savedHolder(const LockReading& reading) const
{
    SavedHolder saved { m_sample.type, m_storage.sharing, m_storage.blocker };
    saved.keyTtlMs = m_sample.ttlMs;
    saved.keyExpires = m_sample.ttlMs >= 0;
    const QByteArrayList tokens = holderTokens(reading.holders);
    for (const KeyElement& element : m_sample.elements) {
        // A release removes one element of a list, even if the token is in it several times.
        if (owns(element.name) && (m_sample.type != KeyType::List || saved.elements.empty())) {
            saved.elements.push_back({ element.name, element.value, 0, element.ttlMs });
            saved.fieldExpires = saved.fieldExpires || element.ttlMs >= 0;
            continue;
        }
        saved.otherDigests.append(elementDigest(element.name));
        if (m_sample.type == KeyType::Hash && !tokens.contains(element.name))
            saved.sharedFields.push_back({ element.name, element.value, 0, element.ttlMs });
    }
    return saved;
}

bool HolderSnapshot::needsWholeKey(const SavedHolder& saved, const LockReading& reading) const
{
    // Of an independent holder, the only other element that was read is the mark of an exclusive lock.
    if (m_storage.sharing == HolderStorage::Sharing::Independent)
        return !saved.otherDigests.isEmpty();
    // A dump does not reveal the TTL of a field.
    if (saved.fieldExpires)
        return false;
    if (m_storage.names.isEmpty())
        return true;
    // A dump is a later read, and can contain elements that the release leaves in place.
    if (m_family.isPlainCollection() || m_family.hasOwnerFields())
        return false;

    const bool isOnlyHolder = m_storage.sharing == HolderStorage::Sharing::Limited && reading.holders.size() < 2;
    return isOnlyHolder || saved.elements.empty();
}

void HolderSnapshot::save()
{
    LockReading reading = m_family.read(m_sample);
    applyFieldTtls(m_family, m_sample, reading);
    SavedHolder saved = savedHolder(reading);
    if (needsWholeKey(saved, reading)) {
        saveWholeKey();
        return;
    }

    std::erase_if(reading.holders, [this](const LockHolder& holder) { return holder.token != m_token; });
    m_value.ttlMs = saved.ttlMs = leaseTimes(m_sample.ttlMs, reading.holders).ttlMs;
    const QByteArray payload = encodeSavedHolder(saved);
    const bool isConfirmedHold = haveSameOwner(m_ownerFields, m_family.ownerFields(m_sample).value(m_token));
    if (saved.elements.empty() || !isConfirmedHold) {
        finish(OldValueState::None);
    } else if (payload.size() > maximumOldValueBytes) {
        finish(OldValueState::TooLarge);
    } else {
        m_value.payload = payload;
        finish(OldValueState::Kept);
    }
}

/// `fields` has the present TTLs of a hash's fields.
SavedHolder savedMembersOf(const MemberRelease& release, qint64 keyTtlMs, const std::vector<KeyElement>& fields)
{
    const KeyMembers& previewed = *release.previewed;
    const QList<bool> isSelected = previewed.selectedBy(release.selected);
    SavedHolder saved { .type = previewed.type, .keyExpires = keyTtlMs >= 0, .keyTtlMs = keyTtlMs };
    std::vector<LockHolder> leases;
    for (qsizetype i = 0; i < isSelected.size(); ++i) {
        KeyElement member = previewed.elements.at(size_t(i));
        if (!isSelected.at(i)) {
            saved.otherDigests.append(elementDigest(member.name));
            continue;
        }

        if (previewed.type == KeyType::SortedSet)
            member.value = exactScoreText(member);
        else if (previewed.type == KeyType::List)
            member.value = QByteArray::number(saved.otherDigests.size());
        const auto field = std::ranges::find(fields, member.name, &KeyElement::name);
        member.ttlMs = field == fields.end() ? -1 : field->ttlMs;
        saved.fieldExpires = saved.fieldExpires || member.ttlMs >= 0;
        leases.push_back({ member.name, member.ttlMs });
        saved.elements.push_back(std::move(member));
    }
    saved.ttlMs = leaseTimes(keyTtlMs, leases).ttlMs;
    return saved;
}

/// The release removes only the previewed content, so the preview is what an undo needs. Only the TTLs are read.
void readMemberSnapshot(Connection& connection, const Clock& clock, const MemberRelease& release,
    UniqueFunction<void(Result<OldValue>)> handler)
{
    connection.send({ "PTTL", release.previewed->key },
        [&connection, &clock, release, handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
            if (!reply)
                return handler(fail(reply.error()));
            const qint64 ttlMs = reply->toInteger(-2);
            if (ttlMs == -2)
                return handler(OldValue { "none", OldValueState::None, {} });

            const KeyMembers& previewed = *release.previewed;
            auto save = [release, ttlMs, readAtMs = clock.wallNow().toMSecsSinceEpoch(), handler = std::move(handler)](
                            StructureReading hash) mutable {
                if (hash.error)
                    return handler(fail(*hash.error));
                const SavedHolder saved = savedMembersOf(release, ttlMs, hash.elements);
                handler(OldValue { QString(keyTypeName(saved.type)).toLatin1(), OldValueState::Kept,
                    encodeSavedHolder(saved), saved.ttlMs, readAtMs });
            };
            if (previewed.type != KeyType::Hash)
                return save({});
            readLockFieldTtls(
                connection, previewed.key, { previewed.size, previewed.elements, -1, {} }, false, std::move(save));
        });
}

} // namespace

void readTargetValue(Connection& connection, const Clock& clock, const FamilyRegistry& registry,
    const ForceReleaseTarget& target, UniqueFunction<void(Result<OldValue>)> handler)
{
    const LockFamily& family = actingFamily(registry, target.family);
    const bool isString = family.keyType() == KeyType::String || family.releaseTransaction(target.key);
    if (target.members)
        readMemberSnapshot(connection, clock, target.members, std::move(handler));
    else if (isString || target.anyToken || *family.restoreObstacle() != '\0')
        readOldValue(connection, clock, target.key, std::move(handler));
    else
        std::make_shared<HolderSnapshot>(connection, clock, family, target, std::move(handler))->start();
}

} // namespace lockscope
