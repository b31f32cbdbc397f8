// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <vector>

namespace lockscope::cli {

/// What can stand where the cursor is.
struct Proposals {
    const char* kind = "words"; ///< or `files`, or `command`: the shell knows those
    std::vector<std::pair<QString, QString>> words; ///< and what each means

    void add(const QString& word, const QString& meaning = {}) { words.emplace_back(word, meaning); }
};

/// `words`: the unquoted arguments up to the cursor, at least one; the last is being typed. Proposals are unquoted,
/// and contain no control characters. May scan the server read-only for up to 1.5 s. Main thread.
[[nodiscard]] Proposals proposalsFor(const QStringList& words);

} // namespace lockscope::cli
