// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/positionindex.h"
#include "recording/recordedlock.h"

#include <QList>
#include <QSharedData>

namespace lockscope {

/// Values by token, in the order of their insertion. An implicitly shared value; any change invalidates references.
template <typename Value> class TokenMap {
public:
    [[nodiscard]] qsizetype size() const { return m_tokens.size(); }
    [[nodiscard]] bool isEmpty() const { return m_tokens.isEmpty(); }
    [[nodiscard]] const QList<TokenPrint>& keys() const { return m_tokens; }
    [[nodiscard]] auto begin() const { return m_values.cbegin(); }
    [[nodiscard]] auto end() const { return m_values.cend(); }

    /// Null if the token has no value.
    [[nodiscard]] const Value* find(TokenPrint token) const
    {
        const quint32 position = positionOf(token);
        return position == PositionIndex::none ? nullptr : &m_values.at(position);
    }

    [[nodiscard]] Value value(TokenPrint token) const
    {
        const Value* found = find(token);
        return found ? *found : Value();
    }

    /// Adds a default value if the token has none.
    Value& operator[](TokenPrint token)
    {
        if (const quint32 position = positionOf(token); position != PositionIndex::none)
            return m_values[position];

        if (!m_index)
            m_index.reset(new SharedIndex);
        m_index->positions.append(token);
        m_tokens.append(token);
        return m_values.emplace_back();
    }

    void insert(TokenPrint token, const Value& value) { (*this)[token] = value; }

    /// The values of `other` replace those of the same tokens.
    void insert(const TokenMap& other)
    {
        m_values.reserve(size() + other.size());
        for (qsizetype i = 0; i < other.size(); ++i)
            insert(other.m_tokens.at(i), other.m_values.at(i));
    }

private:
    struct SharedIndex : QSharedData {
        PositionIndex positions {};
    };

    /// A token's print is its own hash.
    [[nodiscard]] quint32 positionOf(TokenPrint token) const
    {
        return !m_index ? PositionIndex::none
                        : m_index->positions.find(token, [](quint32 /*position*/) { return true; });
    }

    QSharedDataPointer<SharedIndex> m_index;
    QList<TokenPrint> m_tokens;
    QList<Value> m_values;
};

} // namespace lockscope
