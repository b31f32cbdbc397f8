// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/result.h"
#include "cli/output/clitext.h"

#include <QStringList>

#include <functional>
#include <limits>
#include <optional>

namespace lockscope::cli {

/// What is wrong with the command line.
[[nodiscard]] inline std::unexpected<Error> usage(const QString& detail) { return fail(ErrorKind::Usage, detail); }

/// One option: how it is written, what it is for, and where its value goes.
struct Option {
    /// Takes a value as it was typed, of a switch an empty one. Errors: Usage, which is told with the option's name
    /// before it, and those of files.
    using Reader = std::function<Status(const QString& typed)>;

    const char* name; ///< without dashes; of all commands that have it, either all or none take a value
    const char* value; ///< what stands behind it, as help names it; empty: it is a switch
    QString summary; ///< translated
    Reader read;
    bool isRepeatable = false; ///< else only the last one counts
    bool needsTargets = false; ///< is read after settleTargets(), which loads the declared families
    QString section {}; ///< translated heading in the command's help; empty: the general options
};

// Readers. The place where the value goes outlives them.

[[nodiscard]] Option::Reader flag(bool& place);
[[nodiscard]] Option::Reader text(QString& place); ///< as typed
[[nodiscard]] Option::Reader text(std::optional<QString>& place); ///< where an empty one is something else than none
[[nodiscard]] Option::Reader sentence(QString& place); ///< without blanks around it
[[nodiscard]] Option::Reader texts(QStringList& place); ///< of a repeatable one, as typed
[[nodiscard]] Option::Reader bytes(std::optional<QByteArray>& place); ///< keys and tokens

/// What a bare number counts, and what is taken.
struct DurationRule {
    Milliseconds bareUnit { 1 };
    Milliseconds least { 0 };
    Milliseconds most { 31'536'000'000 }; ///< a year: beyond it somebody has mixed up the unit
};
/// `90s`, `5m`; see typedDuration().
[[nodiscard]] Result<Milliseconds> readDuration(const QString& typed, const DurationRule& rule = {});
template <typename Place> [[nodiscard]] Option::Reader duration(Place& place, const DurationRule& rule = {})
{
    return [&place, rule](const QString& typed) -> Status {
        const Result<Milliseconds> read = readDuration(typed, rule);
        if (!read)
            return fail(read.error());
        place = *read;
        return {};
    };
}

/// A moment, in milliseconds since the epoch; see typedMoment().
[[nodiscard]] Option::Reader moment(std::optional<qint64>& place);

[[nodiscard]] Result<qint64> readNumber(const QString& typed, qint64 least, qint64 most);
template <typename Number>
[[nodiscard]] Option::Reader number(Number& place, qint64 least = 0, qint64 most = std::numeric_limits<int>::max())
{
    return [&place, least, most](const QString& typed) -> Status {
        const Result<qint64> read = readNumber(typed, least, most);
        if (!read)
            return fail(read.error());
        place = Number(*read);
        return {};
    };
}

[[nodiscard]] Option::Reader rate(double& place); ///< so many a second: above 0, a million at most

/// The one that was probably meant; empty where none is near.
[[nodiscard]] QString nearestWord(const QString& typed, const QStringList& known);
/// `'gentel' is unknown; did you mean gentle? Known: auto, gentle, full`
[[nodiscard]] std::unexpected<Error> unknownWord(const QString& typed, const QStringList& known);
/// One of some words, as it stands there.
[[nodiscard]] Option::Reader oneWord(const QStringList& known, QString& place);
/// One of some words, as `byName` (QString → std::optional) reads them.
template <typename Place, typename ByName>
[[nodiscard]] Option::Reader oneOf(const QStringList& known, Place& place, ByName byName)
{
    return [known, &place, byName](const QString& typed) -> Status {
        const auto read = byName(typed);
        if (!read)
            return unknownWord(typed, known);
        place = *read;
        return {};
    };
}

} // namespace lockscope::cli
