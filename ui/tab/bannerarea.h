// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QToolButton;
class QVBoxLayout;

namespace lockscope {

/// Shows at most one of a tab's banners. Each banner shows and hides itself as usual; the area decides which one the
/// user sees, and offers the others through a button. Presentation mode withholds earlier results, which may name
/// hosts, until the mode ends. GUI thread.
class BannerArea final : public QWidget {
    Q_OBJECT
public:
    enum class Kind : quint8 {
        Question, ///< needs an answer; no other kind replaces it
        Result, ///< a MessageStrip that comes to the front with each new message
        Private, ///< a Result that is never shown in presentation mode
        News, ///< like Private, but not caused by the user, so it does not replace a Private banner
        State, ///< comes to the front when it appears
        Hint, ///< waits behind the others, but a warning passes hints that are none
    };
    /// Starts at the top of `column`, which lays out children of `parent`.
    BannerArea(QVBoxLayout& column, QWidget* parent);

    void add(QWidget* banner, Kind kind); ///< takes ownership
    /// Moves the area from that end of its column to the other, and lays the parent out. An empty area is always at the
    /// top. The area does not return earlier by itself, because the user may be reaching for one of its buttons.
    void moveAwayFrom(Qt::Edge edge);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Entry {
        QWidget* banner;
        Kind kind;
        bool isWithheld = false;
    };
    void enqueue(const QObject* banner);
    void showFirst();
    void moveTo(Qt::Edge edge);

    QVBoxLayout& m_outerColumn;
    Qt::Edge m_edge = Qt::TopEdge;
    QVBoxLayout* m_column;
    QToolButton* m_next;
    QList<Entry> m_all;
    QList<Entry> m_queue; // those with a message; the first that is not withheld is visible
};

} // namespace lockscope
