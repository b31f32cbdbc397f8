// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/auditedhold.h"

#include <QtEndian>

#include <algorithm>

namespace lockscope {

namespace {

/// Reads the fields of an RDB value. Beyond the end, every read yields zeros or nothing.
class DumpCursor {
public:
    explicit DumpCursor(QByteArrayView bytes)
        : m_rest(bytes)
    {
    }

    [[nodiscard]] bool atEnd() const { return m_rest.isEmpty(); }
    [[nodiscard]] quint8 peek() const { return atEnd() ? 0 : quint8(m_rest.front()); }

    QByteArrayView take(qsizetype count)
    {
        const QByteArrayView taken = m_rest.first(std::min(count, m_rest.size()));
        m_rest = m_rest.sliced(taken.size());
        return taken;
    }

    quint8 byte()
    {
        const quint8 value = peek();
        take(1);
        return value;
    }

    /// The two highest bits give the size of the length: 6, 14 or 32 bits.
    qsizetype length()
    {
        const quint8 first = byte();
        const int moreBytes = first < 0x40 ? 0 : first < 0x80 ? 1 : 4;
        qsizetype value = first & 0x3f;
        for (int i = 0; i < moreBytes; ++i)
            value = value << 8 | byte();
        return value;
    }

private:
    QByteArrayView m_rest;
};

/// Each step of LZF is a run of literal bytes, or a reference to earlier output.
QByteArray lzfExpanded(DumpCursor input)
{
    QByteArray output;
    while (!input.atEnd()) {
        const quint8 control = input.byte();
        if (control < 0x20) {
            output += input.take(control + 1);
            continue;
        }

        const int shortCount = control >> 5;
        const int count = shortCount + (shortCount == 7 ? input.byte() : 0) + 2;
        const qsizetype distance = ((control & 0x1f) << 8 | input.byte()) + 1;
        if (distance > output.size())
            return {};
        for (int i = 0; i < count; ++i)
            output += output.at(output.size() - distance);
    }
    return output;
}

QByteArray dumpedInteger(QByteArrayView bytes)
{
    if (bytes.size() == 4)
        return QByteArray::number(qFromLittleEndian<qint32>(bytes.data()));
    if (bytes.size() == 2)
        return QByteArray::number(qFromLittleEndian<qint16>(bytes.data()));
    return bytes.size() == 1 ? QByteArray::number(qint8(bytes.front())) : QByteArray();
}

} // namespace

QByteArray dumpedString(QByteArrayView payload)
{
    constexpr quint8 stringType = 0;
    constexpr quint8 firstEncoding = 0xc0; // followed by those of 16 and 32 bits
    constexpr quint8 lzfEncoding = 0xc3;

    DumpCursor cursor(payload);
    if (cursor.byte() != stringType || cursor.peek() > lzfEncoding)
        return {};
    if (cursor.peek() < firstEncoding)
        return cursor.take(cursor.length()).toByteArray();

    const quint8 encoding = cursor.byte();
    if (encoding != lzfEncoding)
        return dumpedInteger(cursor.take(1 << (encoding - firstEncoding)));

    const qsizetype compressedSize = cursor.length();
    cursor.length(); // the expanded size
    return lzfExpanded(DumpCursor(cursor.take(compressedSize)));
}

const AuditOldValue* auditedHold(const QList<AuditOldValue>& holds, const QStringList& nodes, int database)
{
    const auto isOurNode = [&nodes](const QString& node) { return nodes.contains(node); };
    for (const AuditOldValue& hold : holds) {
        if (hold.entry.database == database && std::ranges::any_of(hold.entry.server.split(u','), isOurNode))
            return &hold;
    }
    return nullptr;
}

SeenHold seenHoldOf(const FamilyRegistry& registry, const AuditOldValue& hold)
{
    const AuditEntry& entry = hold.entry;
    return { keyTypeByName(entry.type.toLatin1()), registry.byName(entry.family.toUtf8()), dumpedString(hold.payload) };
}

} // namespace lockscope
