// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/lockcard.h"
#include "base/text/jsonwriter.h"
#include "reports/facts/factsheet.h"

// One hold, step by step, in each output format. Pure functions, for any thread.

namespace lockscope {

/// The cells of one step, as translated plain text.
struct HoldStepRow {
    QString time {};
    QString client {}; ///< empty for a step without a command, like `command`
    QString command {};
    QString outcome {};
    QString briefOutcome {}; ///< for a narrow column: without the end, and with the TTL only if a renewal changes it
    CardTone tone = CardTone::Plain;
    bool isBeforeTrace = false; ///< `outcome` is a sentence, which takes the place of all other cells but the time

    friend bool operator==(const HoldStepRow&, const HoldStepRow&) = default;
};

struct HoldStepTable {
    QString title {}; ///< `The hold at 14:02:21`
    QList<HoldStepRow> rows {}; ///< empty if there is no hold to show
    QStringList notes {}; ///< sentences
    QString usual {}; ///< `SET NX, then DEL after 1.0 s (4 of 7 holds)`; may be empty
    bool showsMistake = false; ///< one of the steps has led to a finding
    bool hasTokenLetters = false; ///< a command ends with the letter that stands for its token

    friend bool operator==(const HoldStepTable&, const HoldStepTable&) = default;
};

/// `sheet` may be null.
[[nodiscard]] HoldStepTable holdStepTable(const FactSheet* sheet, ShownHold shown);
/// The rows with aligned columns, and the notes. Lines are at most `cells` wide if possible; 0 breaks no line.
[[nodiscard]] QString holdStepText(const HoldStepTable& table, int cells);
/// The field `hold_steps` and the others that begin with `hold_`, unless there are no steps. `sheet` may be null.
void writeHoldSteps(JsonWriter& json, const FactSheet* sheet, ShownHold shown);

} // namespace lockscope
