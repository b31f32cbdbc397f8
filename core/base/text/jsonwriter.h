// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

#include <algorithm>
#include <chrono>
#include <cstring>
#include <functional>
#include <optional>
#include <type_traits>
#include <utility>

namespace lockscope {

/// Writes compact JSON as it goes: a list of a hundred thousand locks is written in one sweep, with no document in
/// memory. The caller keeps begin and end in balance.
class JsonWriter {
public:
    using Sink = std::function<void(const QByteArray&)>;

    JsonWriter() = default;
    /// `isFirst`: false where it goes on with a list that another writer has begun.
    explicit JsonWriter(bool isFirst)
        : m_first(isFirst)
    {
    }
    Q_DISABLE_COPY(JsonWriter)

    /// What was written since the last call; the writer goes on behind it.
    [[nodiscard]] QByteArray take();
    /// The same for a `sink` that does not keep it: what is written next takes the same room.
    void handTo(const Sink& sink);
    [[nodiscard]] qsizetype size() const { return m_size; } ///< bytes that take() would answer

    void beginObject() { open('{'); }
    void endObject() { close('}'); }
    void beginArray() { open('['); }
    void endArray() { close(']'); }
    template <class Name> Q_ALWAYS_INLINE void beginObject(const Name& fieldName)
    {
        name(fieldName);
        beginObject();
    }
    template <class Name> Q_ALWAYS_INLINE void beginArray(const Name& fieldName)
    {
        name(fieldName);
        beginArray();
    }

    /// Writes one field. The C++ type of `value` selects the JSON type: bool, integer, floating point, or any text that
    /// string() accepts. An empty optional is null. The name is a template parameter so that a literal keeps its size,
    /// and inlining is forced because a call for each field slows down the lock list measurably.
    template <class Name, class Value> Q_ALWAYS_INLINE void field(const Name& fieldName, const Value& value)
    {
        name(fieldName);
        typed(value);
    }
    /// Writes null for an empty text.
    template <class Name> Q_ALWAYS_INLINE void fieldOrNull(const Name& fieldName, const QString& text)
    {
        name(fieldName);
        text.isEmpty() ? null() : string(text);
    }
    /// Writes null for a negative `count`, which stands for an unknown one.
    template <class Name> Q_ALWAYS_INLINE void countField(const Name& fieldName, qint64 count)
    {
        field(fieldName, count < 0 ? std::nullopt : std::optional(count));
    }
    /// Writes a time as time() does, or null.
    template <class Name> Q_ALWAYS_INLINE void timeField(const Name& fieldName, std::optional<qint64> epochMs)
    {
        name(fieldName);
        epochMs ? time(*epochMs) : null();
    }

    /// Writes an array of values, with the types of field().
    template <class Name, class Items> void array(const Name& fieldName, const Items& items)
    {
        array(fieldName, items, [&](const auto& item) { typed(item); });
    }
    /// Writes an array. `write(item)` or `write(writer, item)` writes the elements for one item.
    template <class Name, class Items, class Write> void array(const Name& fieldName, const Items& items, Write write)
    {
        beginArray(fieldName);
        for (const auto& item : items)
            writeItem(write, item);
        endArray();
    }
    /// Writes an array with one object for each item. `writeFields`, called like `write`, writes its fields.
    template <class Name, class Items, class Write>
    void objects(const Name& fieldName, const Items& items, Write writeFields)
    {
        array(fieldName, items, [&](const auto& item) {
            beginObject();
            writeItem(writeFields, item);
            endObject();
        });
    }

    /// A name of our own, plain ASCII.
    void name(QByteArrayView name);
    template <size_t size> void name(const char (&literal)[size])
    {
        constexpr qsizetype around = 3; // the comma, an opening quote, and what stands behind
        char* at = extend(size - 1 + around + 1);
        *at = ',';
        if (std::exchange(m_first, true))
            --m_size;
        else
            ++at;
        *at++ = '"';
        std::memcpy(at, literal, size - 1);
        std::memcpy(at + size - 1, "\":", 2);
    }

    void string(QByteArrayView utf8); ///< must be valid UTF-8; control characters are escaped
    void string(const QString& text) { string(QByteArrayView(text.toUtf8())); }
    void string(QLatin1StringView text) { string(QByteArrayView(text.data(), text.size())); } ///< ASCII
    void integer(qint64 value);
    void number(double value); ///< finite
    void boolean(bool value) { literal(value ? "true" : "false"); }
    void null()
    {
        separate();
        std::memcpy(extend(4), "null", 4);
    }
    /// RFC 3339 in UTC with milliseconds, from milliseconds since the epoch.
    void time(qint64 epochMs);
    /// A value that another writer has written.
    void written(QByteArrayView json) { literal(json); }
    /// `NAME` with the bytes as text, or `NAME_base64` where they are no UTF-8.
    void bytes(QByteArrayView fieldName, QByteArrayView bytes);

private:
    template <class Write, class Item> Q_ALWAYS_INLINE void writeItem(Write& write, const Item& item)
    {
        if constexpr (std::is_invocable_v<Write&, JsonWriter&, const Item&>)
            write(*this, item);
        else
            write(item);
    }
    template <class Value> Q_ALWAYS_INLINE void typed(const Value& value)
    {
        if constexpr (std::is_same_v<Value, bool>)
            boolean(value);
        else if constexpr (std::is_integral_v<Value>)
            integer(qint64(value));
        else if constexpr (std::is_floating_point_v<Value>)
            number(double(value));
        else
            string(value);
    }
    template <class Value> Q_ALWAYS_INLINE void typed(const std::optional<Value>& value)
    {
        value ? typed(*value) : null();
    }
    void typed(std::nullopt_t) { null(); }
    void separate()
    {
        if (!std::exchange(m_first, false))
            append(',');
    }
    void open(char bracket)
    {
        separate();
        append(bracket);
        m_first = true;
    }
    void close(char bracket)
    {
        append(bracket);
        m_first = false;
    }
    void quoted(QByteArrayView plain);
    void literal(QByteArrayView text);
    /// Room for so many bytes more, which the caller fills.
    [[nodiscard]] char* extend(qsizetype bytes)
    {
        if (m_size + bytes > m_capacity)
            grow(m_size + bytes);
        return m_data + std::exchange(m_size, m_size + bytes);
    }
    void append(QByteArrayView bytes) { std::copy(bytes.begin(), bytes.end(), extend(bytes.size())); }
    void append(char byte) { *extend(1) = byte; }
    void grow(qsizetype needed);

    // Grown ahead of its use: most pieces are a few bytes, and QByteArray::append costs a call each.
    QByteArray m_buffer;
    char* m_data = nullptr; // of it
    qsizetype m_capacity = 0;
    qsizetype m_size = 0; // of what is written in it
    std::chrono::sys_days m_day = std::chrono::sys_days::min(); // that was written last: most times are of one day
    char m_dayText[11] = {};
    bool m_first = true; // nothing stands before the next element in its container
};

/// The text of one object. `writeFields(writer)` writes its fields.
template <class Write> [[nodiscard]] QByteArray jsonObject(Write writeFields)
{
    JsonWriter json;
    json.beginObject();
    writeFields(json);
    json.endObject();
    return json.take();
}

/// The same with a line break at its end.
template <class Write> [[nodiscard]] QByteArray jsonLine(Write writeFields)
{
    return jsonObject(std::move(writeFields)).append('\n');
}

} // namespace lockscope
