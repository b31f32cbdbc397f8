// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QList>

#include <bitset>
#include <optional>
#include <vector>

namespace lockscope {

/// Names of keys as a families file declares them: Redis' glob (`*`, `?`, `[a-z]`, `\` before what is meant literally)
/// and `<placeholder>`, which takes one byte or more and can be used in templates. Of several wildcards each takes as
/// little as it can, the last one the rest. Matching takes at most length times length of the pattern.
class NamePattern {
public:
    /// Null with a reason in `fault` (English, for the file's error).
    [[nodiscard]] static std::optional<NamePattern> parse(QByteArrayView text, QString& fault);

    [[nodiscard]] bool matches(QByteArrayView name) const
    {
        return matchesAll() || (mayMatch(name) && match(name, nullptr));
    }
    /// With what each placeholder took, in the order of placeholders().
    [[nodiscard]] bool matches(QByteArrayView name, QList<QByteArray>& taken) const
    {
        return mayMatch(name) && match(name, &taken);
    }
    [[nodiscard]] const QList<QByteArray>& placeholders() const { return m_placeholders; }
    /// As SCAN MATCH takes it; lets through at least what this matches.
    [[nodiscard]] QByteArray glob() const;
    /// Bytes that have to be there exactly.
    [[nodiscard]] int literalBytes() const;
    /// The byte with which every name begins that it matches, and with which it ends; -1: not always the same.
    [[nodiscard]] int firstByte() const { return m_ends.first; }
    [[nodiscard]] int lastByte() const { return m_ends.last; }
    [[nodiscard]] bool matchesAll() const { return m_elements.size() == 1 && m_elements.front().kind == Kind::Star; }

private:
    friend class NameTemplate;
    enum class Kind : quint8 { Byte, AnyByte, Set, Star };
    struct Element {
        Kind kind = Kind::Byte;
        char byte = 0;
        int index = -1; ///< Set: which; Star: of which placeholder, or -1
    };

    /// Every key that is read is held against a hundred patterns: most are ruled out by their length and their ends.
    [[nodiscard]] bool mayMatch(QByteArrayView name) const
    {
        return name.size() >= m_ends.leastBytes && (m_ends.leastBytes == 0 || isAtEnds(name.front(), name.back()));
    }
    [[nodiscard]] bool isAtEnds(char first, char last) const
    {
        return (m_ends.first < 0 || quint8(first) == m_ends.first) && (m_ends.last < 0 || quint8(last) == m_ends.last);
    }
    void noteEnds();
    [[nodiscard]] bool match(QByteArrayView name, QList<QByteArray>* taken) const;
    [[nodiscard]] bool takes(const Element& element, char byte) const;
    [[nodiscard]] bool parseSet(QByteArrayView text, qsizetype& at);
    void appendLiteral(QByteArrayView bytes);
    void appendPlaceholder(int index);

    struct {
        int first = -1; ///< firstByte()
        int last = -1;
        qsizetype leastBytes = 0;
    } m_ends;
    std::vector<Element> m_elements;
    std::vector<std::bitset<256>> m_sets;
    QList<QByteArray> m_placeholders;
};

/// The name of something beside a lock: text with `<key>` and the placeholders of the key's pattern.
class NameTemplate {
public:
    /// Null with a reason in `fault`. `known`: the placeholders that may be used.
    [[nodiscard]] static std::optional<NameTemplate> parse(
        QByteArrayView text, const QList<QByteArray>& known, QString& fault);

    [[nodiscard]] QByteArray expand(
        const QByteArray& key, const QList<QByteArray>& placeholders, const QList<QByteArray>& taken) const;
    /// Every name that it can become for keys of this pattern, and maybe some more.
    [[nodiscard]] NamePattern patternFor(const NamePattern& key) const;
    /// Whether it is nothing but `<key>`.
    [[nodiscard]] bool isKeyItself() const;

private:
    struct Part {
        QByteArray text; ///< literal, or the placeholder's name
        bool isPlaceholder = false;
    };
    std::vector<Part> m_parts;
};

/// Undoes `\n`, `\t`, `\xHH` and `\` before any other byte. Null with a reason in `fault`.
[[nodiscard]] std::optional<QByteArray> unescapedBytes(QByteArrayView text, QString& fault);

} // namespace lockscope
