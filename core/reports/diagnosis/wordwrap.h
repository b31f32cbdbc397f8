// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace lockscope {

/// The terminal cells of a text, without its color codes.
[[nodiscard]] int visibleWidth(QString text);

/// Breaks lines between words, for all reports, help and the terminal UI. A value; any thread.
class WordWrap {
public:
    /// `cells` is the width of the terminal; 0 leaves every line whole.
    explicit WordWrap(int cells)
        : m_cells(cells)
    {
    }

    /// This text, such as a key, is never broken, even at its spaces.
    void keepWhole(const QString& text);
    /// `start` and `text` with a final line break. Further lines are indented as far as `start` is wide. A word that
    /// is wider than the terminal has a line of its own.
    [[nodiscard]] QString line(const QString& start, const QString& text) const;
    /// For a screen, which cannot leave a long word to the terminal: such a word is cut. The width must be above 0.
    /// Every line but the last also ends with `continuation`, without its spaces where a word was cut.
    [[nodiscard]] QStringList screenLines(const QString& text, const QString& continuation) const;

private:
    [[nodiscard]] QStringList words(const QString& text) const;

    int m_cells;
    QStringList m_whole;
};

} // namespace lockscope
