// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <bit>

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
    quint64 number()
    {
        if (m_at != m_end && quint8(*m_at) < 0x80) // most are small
            return quint8(*m_at++);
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
        quint32 value = 0;
        for (int shift = 0; shift < 32; shift += 8)
            value |= quint32(quint8(*m_at++)) << shift;
        return value;
    }
    float real() { return std::bit_cast<float>(four()); }
    QByteArray bytes() { return view().toByteArray(); }
    /// The same where they stand: most names are read to be skipped.
    QByteArrayView view()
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
    quint64 largeNumber()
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
