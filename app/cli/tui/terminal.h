// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QPoint>
#include <QSize>
#include <QSocketNotifier>

#include <memory>
#include <optional>

namespace lockscope::cli {

/// A key that was pressed, or a click.
struct TerminalInput {
    enum class Kind : quint8 {
        Character,
        Up,
        Down,
        Left,
        Right,
        PageUp,
        PageDown,
        Home,
        End,
        Enter,
        Escape,
        Backspace,
        Delete,
        Tab,
        Click,
        DoubleClick,
        WheelUp,
        WheelDown,
        Other
    };
    Kind kind = Kind::Other;
    char32_t character = 0; ///< Character; Ctrl+A is 1
    QPoint cell {}; ///< of a click: column and row, from 0

    [[nodiscard]] bool is(char32_t wanted) const { return kind == Kind::Character && character == wanted; }
    /// `j` and `k` as Down and Up, for screens on which no text is being typed.
    [[nodiscard]] TerminalInput withViKeys() const
    {
        return is(U'j') ? TerminalInput { Kind::Down } : is(U'k') ? TerminalInput { Kind::Up } : *this;
    }
};

/// How a text looks. Without colours only the weight is left: what matters is never said by colour alone.
enum class TextStyle : quint8 { Plain, Strong, Faint, Good, Warning, Bad, Bar, Marked };

/// The terminal as a full screen, by ncurses: it knows the terminals, and sends only the cells that changed. Ctrl+C
/// stays a signal. The destructor gives the terminal back as it was. One instance at a time.
class Terminal final : public QObject {
    Q_OBJECT
public:
    /// Whether standard output is a terminal on which a text can be placed: not with TERM=dumb, nor with none.
    [[nodiscard]] static bool isPossible();

    /// SIGTSTP and SIGWINCH must be caught already: ncurses then leaves them alone.
    Terminal();
    ~Terminal() override;

    [[nodiscard]] QSize size() const; ///< columns and rows
    void fitSize(); ///< after the window has changed
    void clear(); ///< the picture, not yet the screen
    /// At most `cells` wide from this column on; the rest of the cells gets the style.
    void write(int row, int column, int cells, const QString& text, TextStyle style = TextStyle::Plain);
    void setCursor(std::optional<QPoint> cell) { m_cursor = cell; } ///< column and row; none: hidden
    /// Brings the screen to the picture. A terminal that has not taken the last bytes yet is left alone: false then.
    bool show();
    void repaint(); ///< everything with the next show(): somebody else has written here
    /// Gives the terminal back, stops the process, and takes the terminal again when it goes on.
    void stopProcess();

Q_SIGNALS:
    void pressed(const lockscope::cli::TerminalInput& input);

private:
    void readKeys();
    void settle();

    struct Screen;
    std::unique_ptr<Screen> m_screen;
    std::unique_ptr<QSocketNotifier> m_input;
    std::optional<QPoint> m_cursor;
};

} // namespace lockscope::cli
