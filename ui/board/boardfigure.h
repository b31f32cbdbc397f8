// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"

#include <QWidget>

namespace lockscope {

/// One figure of the wall board, as large as its place allows, over what it counts and a word on it.
class BoardFigure final : public QWidget {
    Q_OBJECT
public:
    explicit BoardFigure(const QString& title, QWidget* parent = nullptr);
    /// Tone Neutral: as it should be. `note` may be empty.
    void show(const QString& value, Tone tone, const QString& note = {});
    [[nodiscard]] QString value() const { return m_value; }
    [[nodiscard]] Tone tone() const { return m_tone; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const QString m_title;
    QString m_value;
    QString m_note;
    Tone m_tone = Tone::Neutral;
};

} // namespace lockscope
