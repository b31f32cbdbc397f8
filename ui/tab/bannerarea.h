// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLayout>
#include <QPointer>
#include <QWidget>

class QToolButton;
class QVBoxLayout;

namespace lockscope {

class MessageStrip;

/// Shows at most one of a tab's banners, on a card over the bottom of the page, so that the page never moves.
/// Each banner shows and hides itself as usual; the area decides which one the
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
        Listed, ///< a MessageStrip that is an entry of the answer line, and appears only through reveal()
    };
    /// Floats over the area of `page`, a layout of `parent`.
    BannerArea(const QLayout& page, QWidget* parent);

    void add(QWidget* banner, Kind kind); ///< takes ownership; every kind but a question gets a close button
    [[nodiscard]] QList<MessageStrip*> listed() const; ///< the Listed banners that have a message
    void reveal(const MessageStrip* banner);

Q_SIGNALS:
    void listedChanged();

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Entry {
        QWidget* banner;
        Kind kind;
        bool isWithheld = false;
        bool isRead = false; // the user has asked for the next one
    };
    void enqueue(const QObject* banner);
    void showFirst();
    void place();

    QPointer<const QLayout> m_page; // the parent deletes its layouts before its children
    bool m_isPlaced = false; // since it was last empty
    int m_lift = 0; // pixels by which the card avoids the pointer, until it is empty again
    QVBoxLayout* m_column;
    QToolButton* m_next;
    QList<Entry> m_all;
    QList<Entry> m_queue; // those with a message; the first that is not withheld is visible
};

} // namespace lockscope
