// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QtEndian>

#include <bit>
#include <utility>

namespace lockscope {

/// Numbers in as few bytes as they need (seven bits a byte, the lowest first), signed ones folded so that small
/// negative ones are small, too.
class BytePacker {
public:
    void byte(quint8 value) { m_bytes.append(char(value)); }
    void number(quint64 value)
    {
        while (value >= 0x80) {
            byte(quint8(value) | 0x80);
            value >>= 7;
        }
        byte(quint8(value));
    }
    void signedNumber(qint64 value) { number((quint64(value) << 1) ^ quint64(value >> 63)); }
    void four(quint32 value)
    {
        for (int shift = 0; shift < 32; shift += 8)
            byte(quint8(value >> shift));
    }
    void real(float value) { four(std::bit_cast<quint32>(value)); }
    void bytes(QByteArrayView value)
    {
        number(quint64(value.size()));
        m_bytes.append(value);
    }

    [[nodiscard]] qsizetype size() const { return m_bytes.size(); }
    [[nodiscard]] const QByteArray& written() const { return m_bytes; }
    void clear() { m_bytes.resize(0); } // keeps the room

private:
    QByteArray m_bytes;
};

/// Reads the same again, out of bytes that may be anybody's: whatever they are, it ends, and isGood() tells.
class ByteUnpacker {
public:
    explicit ByteUnpacker(QByteArrayView bytes)
        : m_at(bytes.data())
        , m_end(bytes.data() + bytes.size())
    {
    }
    [[nodiscard]] bool isGood() const { return m_isGood; } ///< false: something was asked for that is not there
    [[nodiscard]] bool isAtEnd() const { return m_at == m_end; }
    [[nodiscard]] qsizetype left() const { return m_end - m_at; }
    [[nodiscard]] QByteArrayView rest() const { return { m_at, left() }; }

    quint8 byte()
    {
        if (m_at == m_end)
            return fault();
        return quint8(*m_at++);
    }
    /// Inlined, because a reader calls it several times for each entry, and most numbers have one or two bytes.
    [[gnu::always_inline]] quint64 number()
    {
        if (left() < 2)
            return largeNumber();

        const auto low = quint8(m_at[0]);
        const auto high = quint8(m_at[1]);
        if (low < 0x80) {
            m_at += 1;
            return low;
        }
        if (high < 0x80) {
            m_at += 2;
            return quint64(low & 0x7F) | quint64(high) << 7;
        }
        return largeNumber();
    }
    qint64 signedNumber()
    {
        const quint64 folded = number();
        return qint64(folded >> 1) ^ -qint64(folded & 1);
    }
    quint32 four()
    {
        if (left() < 4)
            return fault();
        return qFromLittleEndian<quint32>(std::exchange(m_at, m_at + 4));
    }
    float real() { return std::bit_cast<float>(four()); }
    QByteArray bytes() { return view().toByteArray(); }
    /// The same where they stand: most names are read to be skipped.
    [[gnu::always_inline]] QByteArrayView view()
    {
        const quint64 size = number();
        if (size > quint64(left())) {
            fault();
            return {};
        }
        const QByteArrayView value(m_at, qsizetype(size));
        m_at += size;
        return value;
    }
    /// How many of something follow, each of `least` bytes or more.
    qsizetype count(qsizetype least = 1)
    {
        const quint64 count = number();
        return count <= quint64(left() / least) ? qsizetype(count) : qsizetype(fault());
    }

private:
    [[gnu::noinline]] quint64 largeNumber()
    {
        quint64 value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            const quint8 next = byte();
            value |= quint64(next & 0x7F) << shift;
            if (next < 0x80)
                return value;
        }
        return fault();
    }
    quint8 fault()
    {
        m_isGood = false;
        m_at = m_end;
        return 0;
    }

    const char* m_at;
    const char* m_end;
    bool m_isGood = true;
};

} // namespace lockscope
