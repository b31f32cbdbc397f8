// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"
#include "table/recentchanges.h"

#include <QCache>
#include <QStaticText>
#include <QStyledItemDelegate>

#include <optional>

namespace lockscope {

/// Paints a cell of the lock table straight from the record, without asking the model for roles: shortened keys and
/// tokens keep what distinguishes them, and tokens are fainter and in a fixed-width font. Base of the delegates that
/// draw more than text.
class LockCellDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const final;
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    /// Call it before each frame.
    void forgetVisibleTexts() { m_visibleTexts.clear(); }
    /// The font of tokens in a list with this font.
    [[nodiscard]] static QFont tokenFont(const QFont& like);

    /// Room between a cell's edge and what is in it, in pixels.
    static constexpr int margin = 8;
    /// What the drawn shape of a state takes before its word.
    static constexpr int glyphSpace = 20;

protected:
    struct Cell {
        const LockRecord& lock;
        SteadyTime now;
        QRect rect; ///< without the margins
        QColor text; ///< for this row, selected or not
        Tone tone; ///< of the lock
        bool isSelected;
        const LockEnding* ending; ///< of a lock that has ended; else null
        bool isOwn; ///< the row is pinned, because this window holds or held the lock

        /// The tone's colour, or the text's where the row is selected.
        [[nodiscard]] QColor toned() const { return currentColors().tone(tone); }
    };
    struct CellText {
        QString text;
        QRect rect;
        Qt::Alignment alignment;
        bool isFixedWidth = false;
        QModelIndex index {}; ///< valid: a shortened text must differ from those of the other rows on screen
    };
    /// One line, elided; laid out once and then kept for a while, since most cells say the same in the next frame.
    void drawCellText(QPainter& painter, const QStyleOptionViewItem& option, const CellText& cellText) const;
    virtual void paintCell(
        QPainter& painter, const QStyleOptionViewItem& option, const QModelIndex& index, const Cell& cell) const;

private:
    struct TextKey {
        QString text;
        int width = 0;
        bool isFixedWidth = false;
        QList<qsizetype> differences {}; // from the other rows; empty unless the text is shortened
        bool isHolder = false; // false unless the text is shortened
        friend bool operator==(const TextKey&, const TextKey&) = default;
        friend size_t qHash(const TextKey& key, size_t seed = 0)
        {
            return qHashMulti(seed, key.text, key.width, key.isFixedWidth, key.differences);
        }
    };
    struct LaidOutText {
        QStaticText text;
        bool isShortened = false;
        bool isPrepared = false; // only a text that is drawn needs glyphs
    };
    [[nodiscard]] LaidOutText& laidOut(const TextKey& key) const;
    [[nodiscard]] const QStringList& visibleTexts(const QStyleOptionViewItem& option, const QModelIndex& index) const;

    mutable QCache<TextKey, LaidOutText> m_texts { 2000 };
    mutable QHash<int, QStringList> m_visibleTexts; // by column, until forgetVisibleTexts()
    mutable std::optional<QFont> m_font; // that they are laid out in
    mutable QFont m_fixedFont;
};

} // namespace lockscope
