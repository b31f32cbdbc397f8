// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QToolButton;
class QVBoxLayout;

namespace lockscope {

/// Shows at most one of a tab's banners. Each banner shows and hides itself as usual; the area decides which one the
/// user sees, and offers the others through a button. GUI thread.
class BannerArea final : public QWidget {
    Q_OBJECT
public:
    enum class Kind : quint8 {
        Question, ///< needs an answer; no other kind replaces it
        Result, ///< a MessageStrip that comes to the front with each new message
        State, ///< comes to the front when it appears
        Hint, ///< waits behind the others
    };
    explicit BannerArea(QWidget* parent);

    void add(QWidget* banner, Kind kind); ///< takes ownership

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Entry {
        QWidget* banner;
        Kind kind;
    };
    void enqueue(const QObject* banner);
    void showFirst();

    QVBoxLayout* m_column;
    QToolButton* m_next;
    QList<Entry> m_all;
    QList<Entry> m_queue; // those with a message; the first is visible
};

} // namespace lockscope
