// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"

#include <QLabel>

namespace lockscope {

// The building blocks of a test's result. They follow the theme. GUI thread.

/// Plain, selectable text that wraps, in the color of a tone. Tone::Neutral is the usual text color.
class ToneLabel final : public QLabel {
    Q_OBJECT
public:
    explicit ToneLabel(const QString& text = {}, Tone tone = Tone::Neutral, QWidget* parent = nullptr);

    void setTone(Tone tone);
    [[nodiscard]] Tone tone() const { return m_tone; }

protected:
    void changeEvent(QEvent* event) override;

private:
    Tone m_tone = Tone::Neutral;
};

// The caller owns what these return.
namespace labparts {

/// A rounded, framed box without a layout, but with margins.
[[nodiscard]] QWidget* card();
/// The same, shaded and without a frame, for use inside a card.
[[nodiscard]] QWidget* inset();
/// A command or a program's output, in a fixed-width font.
[[nodiscard]] QLabel* code(const QString& text, Tone tone = Tone::Neutral);

} // namespace labparts

} // namespace lockscope
