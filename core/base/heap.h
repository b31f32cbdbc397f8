// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <vector>

namespace lockscope {

/// Empties it; room that only a rare burst had asked for goes back.
template <typename T> void clearFully(std::vector<T>& vector)
{
    constexpr size_t worthKeeping = 64 * 1024; // bytes
    if (vector.capacity() * sizeof(T) > worthKeeping)
        std::vector<T>().swap(vector); // `= {}` would keep the room
    else
        vector.clear();
}

/// Makes it that long, with room for an eighth more that is not touched yet: a vector by itself would take twice its
/// size.
template <typename T> void growSparingly(std::vector<T>& vector, size_t size)
{
    if (size > vector.capacity())
        vector.reserve(size + size / 8);
    vector.resize(size);
}

/// Puts the bytes of both into one allocation, where they are short: a million pairs of them then need one header each
/// instead of two. Their values stay the same.
void shareStorage(QByteArray& first, QByteArray& second);

} // namespace lockscope
