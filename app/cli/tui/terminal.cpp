// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/terminal.h"

#include "base/async/suspension.h"
#include "cli/output/locktext.h"

#include <array>
#include <climits>
#include <clocale>
#include <csignal>
#include <cstdio>
#include <cwchar>

#include <langinfo.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

// The macros of curses would change the names of others.
#define NCURSES_NOMACROS 1
#define NCURSES_WIDECHAR 1
#include <curses.h>
#include <term.h>

namespace lockscope::cli {

namespace {

/// Between Escape and the rest of a key that begins with it: long enough for a slow link, short enough for a person.
constexpr int escapeDelayMs = 50;

constexpr std::array colours { short(COLOR_GREEN), short(COLOR_YELLOW), short(COLOR_RED) };

/// Also where a terminal sends the other form of them than its description says.
constexpr std::array arrows { std::pair("\x1b[A", KEY_UP), std::pair("\x1b[B", KEY_DOWN),
    std::pair("\x1b[C", KEY_RIGHT), std::pair("\x1b[D", KEY_LEFT), std::pair("\x1bOA", KEY_UP),
    std::pair("\x1bOB", KEY_DOWN), std::pair("\x1bOC", KEY_RIGHT), std::pair("\x1bOD", KEY_LEFT),
    std::pair("\x1b[H", KEY_HOME), std::pair("\x1b[F", KEY_END), std::pair("\x1b[1~", KEY_HOME),
    std::pair("\x1b[4~", KEY_END), std::pair("\x1b[5~", KEY_PPAGE), std::pair("\x1b[6~", KEY_NPAGE) };

/// ncurses draws only ASCII in the C locale, which is also the fallback if $LANG names a locale that is not installed.
/// The rest of the program's output is UTF-8 in that case, so the screen uses it too.
void leaveAsciiLocale()
{
    const QByteArrayView codeset(::nl_langinfo(CODESET));
    if (codeset != "ANSI_X3.4-1968" && !codeset.contains("ASCII"))
        return;
    for (const char* name : { "C.UTF-8", "en_US.UTF-8", "UTF-8" }) {
        if (std::setlocale(LC_CTYPE, name)) // NOLINT(concurrency-mt-unsafe): other threads do not convert text with it
            return;
    }
}

/// Escapes the characters that the locale cannot encode, which ncurses would draw as blanks.
QString encodableText(const QString& text)
{
    QString shown;
    for (const char32_t character : text.toStdU32String()) {
        std::array<char, MB_LEN_MAX> bytes {};
        std::mbstate_t state {};
        if (character < 0x80 || std::wcrtomb(bytes.data(), wchar_t(character), &state) != size_t(-1))
            shown += QString::fromUcs4(&character, 1);
        else if (const qsizetype sign
                 = QStringView(u"\u2026\u2191\u2193\u00b7\u2265\u2264").indexOf(QChar(char16_t(character)));
                 sign >= 0 && character <= 0xffff)
            shown += QLatin1StringView("~^v-><").at(sign);
        else
            shown += QStringLiteral("\\u{%1}").arg(uint(character), 0, 16);
    }
    return shown;
}

bool wantsColours()
{
    return ::has_colors() && qEnvironmentVariableIsEmpty("NO_COLOR") && ::start_color() == OK
        && ::use_default_colors() == OK;
}

/// Where several events wait ncurses makes one of them, whatever the time between.
constexpr mmask_t clicks = BUTTON1_PRESSED | BUTTON1_CLICKED | BUTTON1_DOUBLE_CLICKED | BUTTON1_TRIPLE_CLICKED;

TerminalInput clickOf(const MEVENT& event)
{
    using Kind = TerminalInput::Kind;
    const QPoint cell(event.x, event.y);
    if (event.bstate & BUTTON4_PRESSED)
        return { Kind::WheelUp, 0, cell };
    if (event.bstate & BUTTON5_PRESSED)
        return { Kind::WheelDown, 0, cell };
    if (event.bstate & (BUTTON1_DOUBLE_CLICKED | BUTTON1_TRIPLE_CLICKED))
        return { Kind::DoubleClick, 0, cell };
    return { event.bstate & clicks ? Kind::Click : Kind::Other, 0, cell };
}

TerminalInput functionKey(wint_t key)
{
    using Kind = TerminalInput::Kind;
    switch (key) {
    case KEY_UP:
        return { Kind::Up };
    case KEY_DOWN:
        return { Kind::Down };
    case KEY_LEFT:
        return { Kind::Left };
    case KEY_RIGHT:
        return { Kind::Right };
    case KEY_PPAGE:
        return { Kind::PageUp };
    case KEY_NPAGE:
        return { Kind::PageDown };
    case KEY_HOME:
        return { Kind::Home };
    case KEY_END:
        return { Kind::End };
    case KEY_ENTER:
        return { Kind::Enter };
    case KEY_BACKSPACE:
        return { Kind::Backspace };
    case KEY_DC:
        return { Kind::Delete };
    default:
        return {};
    }
}

TerminalInput characterKey(wint_t key)
{
    using Kind = TerminalInput::Kind;
    switch (key) {
    case '\r':
    case '\n':
        return { Kind::Enter };
    case 0x1b:
        return { Kind::Escape };
    case 0x7f:
    case '\b':
        return { Kind::Backspace };
    case '\t':
        return { Kind::Tab };
    default:
        return { Kind::Character, char32_t(key) };
    }
}

} // namespace

struct Terminal::Screen {
    SCREEN* screen = nullptr;
    WINDOW* keys = nullptr; // a pad: reading from it draws nothing
    bool hasColours = false;

    [[nodiscard]] attr_t attributes(TextStyle style) const
    {
        const auto colour = [this](int number) { return hasColours ? attr_t(COLOR_PAIR(number)) : attr_t(A_NORMAL); };
        switch (style) {
        case TextStyle::Plain:
            break;
        case TextStyle::Strong:
            return A_BOLD;
        case TextStyle::Faint:
            return A_DIM;
        case TextStyle::Good:
            return colour(1);
        case TextStyle::Warning:
            return colour(2) | A_BOLD;
        case TextStyle::Bad:
            return colour(3) | A_BOLD;
        case TextStyle::Bar:
            return A_REVERSE;
        case TextStyle::Marked:
            return A_REVERSE | A_BOLD;
        }
        return A_NORMAL;
    }
};

bool Terminal::isPossible()
{
    int found = 0;
    if (::isatty(STDOUT_FILENO) != 1 || ::setupterm(nullptr, STDOUT_FILENO, &found) != OK)
        return false;
    const char* const place = ::tigetstr("cup");
    const bool isPlaceable = place && place != reinterpret_cast<const char*>(-1);
    ::del_curterm(cur_term);
    return isPlaceable;
}

Terminal::Terminal()
    : m_screen(std::make_unique<Screen>())
{
    leaveAsciiLocale();
    ::use_env(FALSE); // $LINES and $COLUMNS are of the shell, and do not follow the window
    ::use_tioctl(TRUE);
    m_screen->screen = ::newterm(nullptr, stdout, stdin);
    if (!m_screen->screen)
        return;
    ::set_escdelay(escapeDelayMs);
    m_screen->hasColours = wantsColours();
    for (size_t i = 0; m_screen->hasColours && i < colours.size(); ++i)
        ::init_pair(short(i + 1), colours[i], -1);
    m_screen->keys = ::newpad(1, 1);
    ::keypad(m_screen->keys, TRUE);
    ::nodelay(m_screen->keys, TRUE);
    for (const auto& [sequence, key] : arrows) {
        if (::key_defined(sequence) == 0)
            ::define_key(sequence, key);
    }
    ::mouseinterval(0);
    ::mousemask(clicks | BUTTON4_PRESSED | BUTTON5_PRESSED, nullptr);
    settle();
    if (::isatty(STDIN_FILENO) != 1)
        return;
    m_input = std::make_unique<QSocketNotifier>(STDIN_FILENO, QSocketNotifier::Read);
    connect(m_input.get(), &QSocketNotifier::activated, this, &Terminal::readKeys);
}

Terminal::~Terminal()
{
    if (!m_screen->screen)
        return;
    ::endwin();
    ::delwin(m_screen->keys);
    ::delscreen(m_screen->screen);
}

/// Without Ctrl+S: a screen that stands still by mistake looks like a server that does.
void Terminal::settle()
{
    ::cbreak();
    ::noecho();
    ::nonl();
    termios settings {};
    if (::tcgetattr(STDOUT_FILENO, &settings) == 0) {
        settings.c_iflag &= ~tcflag_t(IXON);
        ::tcsetattr(STDOUT_FILENO, TCSANOW, &settings);
    }
    ::def_prog_mode();
}

QSize Terminal::size() const { return m_screen->screen ? QSize(COLS, LINES) : QSize(80, 24); }

void Terminal::fitSize()
{
    winsize window {};
    if (m_screen->screen && ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &window) == 0 && window.ws_col > 0 && window.ws_row > 0)
        ::resizeterm(window.ws_row, window.ws_col);
}

void Terminal::clear()
{
    if (m_screen->screen)
        ::werase(stdscr);
}

void Terminal::write(int row, int column, int cells, const QString& text, TextStyle style)
{
    if (!m_screen->screen || row < 0 || row >= LINES || column >= COLS || cells <= 0)
        return;
    // Twice, because fitted() can add an ellipsis.
    const std::wstring shown
        = encodableText(fitted(encodableText(text), std::min(cells, COLS - column))).toStdWString();
    ::wattrset(stdscr, int(m_screen->attributes(style)));
    ::wmove(stdscr, row, column);
    ::waddnwstr(stdscr, shown.data(), int(shown.size()));
    ::wattrset(stdscr, A_NORMAL);
}

bool Terminal::show()
{
    pollfd output { STDOUT_FILENO, POLLOUT, 0 };
    if (!m_screen->screen || ::poll(&output, 1, 0) != 1 || !(output.revents & POLLOUT))
        return false;
    ::curs_set(m_cursor ? 1 : 0);
    if (m_cursor)
        ::wmove(stdscr, m_cursor->y(), m_cursor->x());
    ::wnoutrefresh(stdscr);
    ::doupdate();
    return true;
}

void Terminal::repaint()
{
    if (m_screen->screen)
        ::clearok(curscr, TRUE);
}

void Terminal::readKeys()
{
    wint_t key = 0;
    int kind = ERR;
    while ((kind = ::wget_wch(m_screen->keys, &key)) != ERR) {
        if (kind != KEY_CODE_YES || key != KEY_MOUSE) {
            Q_EMIT pressed(kind == KEY_CODE_YES ? functionKey(key) : characterKey(key));
            continue;
        }
        // In ncurses 6.6, one KEY_MOUSE can stand for several events, including releases that were not requested.
        for (MEVENT event {}; ::getmouse(&event) == OK;) {
            if (const TerminalInput input = clickOf(event); input.kind != TerminalInput::Kind::Other)
                Q_EMIT pressed(input);
        }
    }
    // A terminal that has gone is readable for ever; SIGHUP says the rest.
    pollfd input { STDIN_FILENO, POLLIN, 0 };
    if (::poll(&input, 1, 0) == 1 && (input.revents & (POLLHUP | POLLERR | POLLNVAL)))
        m_input->setEnabled(false);
}

void Terminal::stopProcess()
{
    if (!m_screen->screen)
        return;
    ::endwin();
    suspendProcess();
    ::def_shell_mode(); // as whoever has continued us wants it back
    ::reset_prog_mode();
    fitSize();
    repaint();
    show();
}

} // namespace lockscope::cli
