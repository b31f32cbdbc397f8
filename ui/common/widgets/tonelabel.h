// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"

#include <QLabel>

namespace lockscope {

/// Plain, selectable text that wraps, in the color of a tone. Tone::Neutral is the usual text color. GUI thread.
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

} // namespace lockscope
