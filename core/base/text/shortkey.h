// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>
#include <QStringList>

// Keys contain session IDs and tokens, so whatever is made for other people has their short form. Pure functions; any
// thread.

namespace lockscope {

/// displayText(), with long random text shortened and a digest of the whole key added:
/// `PHPREDIS_SESSION:k7q2m9…_LOCK~5f1c09be77a2`. A key without such text is the same as displayText().
[[nodiscard]] QString shortKeyText(QByteArrayView key);
/// Whether the text has the form that shortKeyText() gives a key with random text.
[[nodiscard]] bool isShortKey(QByteArrayView typed);
/// Whether `typed` is the short form of exactly this key.
[[nodiscard]] bool isShortKeyOf(QByteArrayView typed, QByteArrayView key);

/// For finished plain text: each of `keys` becomes its shortKeyText(), also where it is truncated or in a command. Any
/// other long random text is shortened without a digest, because it may belong to another key. Unless they contain the
/// random text of one of `keys`, the names in `kept`, the names of pods, links and connection options stay as they are.
[[nodiscard]] QString withShortKeys(const QString& text, const QByteArrayList& keys, const QStringList& kept = {});
/// withShortKeys() for the text between the tags of a finished page.
[[nodiscard]] QString htmlWithShortKeys(const QString& html, const QByteArrayList& keys, const QStringList& kept = {});

} // namespace lockscope
