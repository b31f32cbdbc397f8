// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/style/theme.h"

#include "common/style/buttonroles.h"
#include "common/style/defaultfont.h"
#include "common/style/icons.h"
#include "common/widgets/viewsetup.h"
#include "locktable/recentchangepaint.h"
#include "support/buildpaths.h"
#include "support/testsupport.h"
#include "ui/common/style/colorcontrast.h"

#include <QApplication>
#include <QCheckBox>
#include <QDir>
#include <QListWidget>
#include <QMenu>
#include <QStyle>
#include <QToolButton>

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFontDatabase>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QScrollBar>
#include <QSpinBox>
#include <QTableWidget>
#include <algorithm>

namespace lockscope {

/// A text color and its background, as used anywhere in the interface.
struct ColorPair {
    const char* what;
    QColor text;
    QColor ground;
};

static QList<ColorPair> themeColorPairs(bool dark)
{
    const ThemeColors& c = themeColors(dark);
    const QPalette palette = themePalette(dark);
    QList<ColorPair> pairs = {
        { "text on window", c.text, c.window },
        { "text on base", c.text, c.base },
        { "text on alternate rows", c.text, c.alternate },
        { "muted on window", c.muted, c.window },
        { "muted on base", c.muted, c.base },
        { "muted on alternate rows", c.muted, c.alternate },
        { "selected text", c.accentText, c.accent },
        { "text of a selected row", c.text, c.selection },
        { "muted in a selected row", c.muted, c.selection },
        { "filled destructive button", c.accentText, c.dangerFill },
        { "link on window", c.link, c.window },
        { "link on base", c.link, c.base },
        { "button text", palette.color(QPalette::ButtonText), palette.color(QPalette::Button) },
        { "word of production", c.environmentText, c.production },
        { "word of staging", c.environmentText, c.staging },
        { "word of development", c.environmentText, c.development },
        { "tool tip", palette.color(QPalette::ToolTipText), palette.color(QPalette::ToolTipBase) },
    };
    for (const Tone tone : { Tone::Info, Tone::Positive, Tone::Warning, Tone::Danger }) {
        pairs.append({ "tone on window", c.tone(tone), c.window });
        pairs.append({ "tone on base", c.tone(tone), c.base });
        pairs.append({ "tone on alternate rows", c.tone(tone), c.alternate });
        pairs.append({ "tone on its ground", c.tone(tone), c.ground(tone) });
        pairs.append({ "text on a tone's ground", c.text, c.ground(tone) });
    }
    return pairs;
}

class ThemeTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void contrastIsComputedAsWcagSays();
    void everyPairIsReadable_data();
    void everyPairIsReadable();
    void themesSwitch();
    void namesRoundTrip();
    void iconsFollowTheTheme();
    void everyIconLoads();
    void emptyBoxesAreSeen_data();
    void emptyBoxesAreSeen();
    void fieldEdgesAndFadedRowsAreSeen();
    void menuButtonsHaveTheirArrowBesideTheText();
    void controlsHaveOneHeight();
    void onlyAPrimaryButtonIsFilled();
    void theFocusIsVisible();
    void dialogButtonsHaveNoIcons();
    void aSelectedRowIsTintedAndHasABar();
    void aScrollBarHasNoArrows();
    void accessKeysAppearWithAlt();
    void theDesktopsFontWins();
};

void ThemeTest::contrastIsComputedAsWcagSays()
{
    QCOMPARE(colorContrast(Qt::black, Qt::white), 21.0);
    QCOMPARE(colorContrast(Qt::white, Qt::white), 1.0);
    QVERIFY(qAbs(colorContrast(QColor(0x767676), Qt::white) - 4.54) < 0.01);
}

void ThemeTest::everyPairIsReadable_data()
{
    QTest::addColumn<QColor>("text");
    QTest::addColumn<QColor>("ground");
    for (const bool dark : { false, true }) {
        int row = 0;
        for (const ColorPair& pair : themeColorPairs(dark))
            QTest::addRow("%s %d: %s", dark ? "dark" : "light", row++, pair.what) << pair.text << pair.ground;
    }
}

void ThemeTest::everyPairIsReadable()
{
    QFETCH(QColor, text);
    QFETCH(QColor, ground);
    const double contrast = colorContrast(text, ground);
    QVERIFY2(contrast >= 4.5, qPrintable(QStringLiteral("%1 on %2: %3").arg(text.name(), ground.name()).arg(contrast)));
}

void ThemeTest::themesSwitch()
{
    applyTheme(ThemeMode::Dark);
    QVERIFY(isDarkPalette(QApplication::palette()));
    QCOMPARE(currentColors().base, themeColors(true).base);
    applyTheme(ThemeMode::Light);
    QVERIFY(!isDarkPalette(QApplication::palette()));
    QVERIFY(QApplication::style()->inherits("lockscope::ThemeStyle"));
}

void ThemeTest::namesRoundTrip()
{
    for (const ThemeMode mode : { ThemeMode::System, ThemeMode::Light, ThemeMode::Dark })
        QCOMPARE(themeModeByName(themeModeName(mode)), std::optional(mode));
    QVERIFY(!themeModeByName(QStringLiteral("pink")));
}

void ThemeTest::iconsFollowTheTheme()
{
    const QIcon icon = themedIcon(QStringLiteral("check"));
    applyTheme(ThemeMode::Light);
    const QImage light = icon.pixmap(32).toImage();
    applyTheme(ThemeMode::Dark);
    const QImage dark = icon.pixmap(32).toImage();
    QVERIFY(!light.isNull());
    QVERIFY(light != dark);
    applyTheme(ThemeMode::Light);
}

void ThemeTest::everyIconLoads()
{
    const QStringList files = QDir(sourceDir("/resources/icons")).entryList({ QStringLiteral("*.svg") });
    QVERIFY(files.size() > 10);
    for (const QString& file : files) {
        if (file == QStringLiteral("lockscope.svg") || file == QStringLiteral("recording-file.svg"))
            continue; // the desktop's, with colours of their own
        QPixmap pixmap = tintedPixmap(file.chopped(4), Qt::red, 24);
        const QImage image = pixmap.toImage().convertToFormat(QImage::Format_ARGB32);
        bool inked = false;
        for (int y = 0; y < image.height() && !inked; ++y) {
            for (int x = 0; x < image.width(); ++x)
                inked = inked || qAlpha(image.pixel(x, y)) > 128;
        }
        QVERIFY2(inked, qPrintable(file));
    }
}

void ThemeTest::emptyBoxesAreSeen_data()
{
    QTest::addColumn<bool>("dark");
    QTest::addColumn<bool>("inList");
    QTest::newRow("light") << false << false;
    QTest::newRow("dark") << true << false;
    QTest::newRow("light, in a list") << false << true;
    QTest::newRow("dark, in a list") << true << true;
}

/// The strongest contrast of a pixel of the widget with the ground it stands on.
static double strongestContrast(QWidget& widget, const QColor& ground, QRect* where = nullptr)
{
    const QImage image = widget.grab().toImage();
    const QRect looked = where && !where->isNull() ? *where : image.rect();
    double strongest = 0;
    QRect inked;
    for (int y = looked.top(); y <= looked.bottom(); ++y) {
        for (int x = looked.left(); x <= looked.right(); ++x) {
            const double contrast = colorContrast(image.pixelColor(x, y), ground);
            strongest = std::max(strongest, contrast);
            if (contrast >= 3)
                inked |= QRect(x, y, 1, 1);
        }
    }
    if (where)
        *where = inked;
    return strongest;
}

void ThemeTest::fieldEdgesAndFadedRowsAreSeen()
{
    for (const ThemeMode mode : { ThemeMode::Dark, ThemeMode::Light }) {
        applyTheme(mode);
        QLineEdit field;
        QVERIFY(strongestContrast(field, currentColors().base) >= 3);
        QImage faded(1, 1, QImage::Format_RGB32);
        faded.fill(currentColors().base);
        QPainter painter(&faded);
        painter.setOpacity(endedRowOpacity(std::chrono::hours(1)));
        painter.fillRect(faded.rect(), currentColors().text);
        painter.end();
        QVERIFY(colorContrast(faded.pixelColor(0, 0), currentColors().base) >= 4.5);
    }
}

void ThemeTest::emptyBoxesAreSeen()
{
    QFETCH(const bool, dark);
    QFETCH(const bool, inList);
    applyTheme(dark ? ThemeMode::Dark : ThemeMode::Light);
    QWidget window;
    window.resize(60, 60);
    std::unique_ptr<QWidget> shown;
    if (inList) {
        auto list = std::make_unique<QListWidget>(&window);
        list->setFrameShape(QFrame::NoFrame);
        list->resize(window.size());
        (new QListWidgetItem(list.get()))->setCheckState(Qt::Unchecked);
        shown = std::move(list);
    } else {
        shown = std::make_unique<QCheckBox>(&window); // without a text: what is drawn is the box
    }
    window.show();
    QVERIFY(QTest::qWaitForWindowExposed(&window));
    const QColor ground = window.palette().color(inList ? QPalette::Base : QPalette::Window);
    const double strongest = strongestContrast(inList ? *shown : window, ground);
    QVERIFY2(strongest >= 3, qPrintable(QString::number(strongest))); // as WCAG 1.4.11 asks
    applyTheme(ThemeMode::Light);
}

void ThemeTest::menuButtonsHaveTheirArrowBesideTheText()
{
    applyTheme(ThemeMode::Light);
    QWidget window;
    QMenu menu;
    QToolButton button(&window);
    button.setAutoRaise(true);
    button.setText(QStringLiteral("Views"));
    button.setToolButtonStyle(Qt::ToolButtonTextOnly);
    const int narrow = button.sizeHint().width();
    button.setMenu(&menu);
    button.setPopupMode(QToolButton::InstantPopup);
    QVERIFY(button.sizeHint().width() > narrow);
    button.resize(button.sizeHint() + QSize(0, 20));
    window.resize(button.size());
    window.show();
    QVERIFY(QTest::qWaitForWindowExposed(&window));
    QRect arrow(button.width() - 13, 0, 13, button.height());
    QVERIFY(strongestContrast(window, window.palette().color(QPalette::Window), &arrow) >= 3);
    QVERIFY2(std::abs(arrow.center().y() - button.rect().center().y()) <= 2, qPrintable(QString::number(arrow.y())));
    QVERIFY(arrow.right() < button.width() - 1);
}

void ThemeTest::controlsHaveOneHeight()
{
    applyTheme(ThemeMode::Light);
    QWidget window;
    const QList<QWidget*> controls { new QPushButton(QStringLiteral("Show"), &window), new QLineEdit(&window),
        new QComboBox(&window), new QSpinBox(&window) };
    for (const QWidget* control : controls)
        QCOMPARE(control->sizeHint().height(), 28);

    QFont large = window.font();
    large.setPointSize(24);
    QPushButton button(QStringLiteral("Show"));
    button.setFont(large);
    QVERIFY(button.sizeHint().height() > button.fontMetrics().height());
}

void ThemeTest::onlyAPrimaryButtonIsFilled()
{
    applyTheme(ThemeMode::Light);
    const auto fillOf = [](QPushButton& button) {
        const QImage image = button.grab().toImage();
        const QColor top = image.pixelColor(6, 5);
        return top == image.pixelColor(6, image.height() - 6) ? top : QColor(); // a gradient has no single color
    };

    QPushButton button(QStringLiteral("Release"));
    QCOMPARE(fillOf(button), currentColors().base);
    markDestructive(&button);
    QCOMPARE(fillOf(button), currentColors().base);
    markPrimary(&button);
    QCOMPARE(fillOf(button), currentColors().dangerFill);
    button.setEnabled(false);
    QCOMPARE(fillOf(button), currentColors().base);

    QPushButton primary(QStringLiteral("Start"));
    markPrimary(&primary);
    QCOMPARE(fillOf(primary), currentColors().accent);
}

void ThemeTest::theFocusIsVisible()
{
    applyTheme(ThemeMode::Light);
    QWidget window;
    auto* primary = new QPushButton(QStringLiteral("Start"), &window);
    auto* link = new QPushButton(QStringLiteral("Back"), &window);
    auto* tool = new QToolButton(&window);
    markPrimary(primary);
    link->setFlat(true);
    tool->setAutoRaise(true);
    const QList<QWidget*> controls { primary, link, tool, new QPushButton(&window), new QComboBox(&window),
        new QCheckBox(QStringLiteral("Renew"), &window) };
    window.show();
    QVERIFY(QTest::qWaitForWindowActive(&window));
    QTest::keyClick(&window, Qt::Key_Tab);

    for (QWidget* control : controls) {
        control->clearFocus();
        const QImage resting = control->grab().toImage();
        control->setFocus(Qt::TabFocusReason);
        window.setAttribute(Qt::WA_KeyboardFocusChange); // as the Tab key does; setFocus() clears it in Qt 6.12
        QVERIFY2(control->grab().toImage() != resting, control->metaObject()->className());
    }
}

void ThemeTest::dialogButtonsHaveNoIcons()
{
    applyTheme(ThemeMode::Light);
    const QDialogButtonBox buttons(QDialogButtonBox::Cancel);
    QVERIFY(buttons.button(QDialogButtonBox::Cancel)->icon().isNull());
}

void ThemeTest::aSelectedRowIsTintedAndHasABar()
{
    applyTheme(ThemeMode::Light);
    QListWidget list;
    list.addItem(QStringLiteral("lock"));
    list.setCurrentRow(0);
    list.show();
    QCOMPARE(list.sizeHintForRow(0), 24);
    QCOMPARE(list.frameWidth(), 0);

    QTableWidget table(1, 1);
    setUpTable(&table);
    QCOMPARE(table.rowHeight(0), 24);

    const QImage image = list.viewport()->grab().toImage();
    QCOMPARE(image.pixelColor(1, 12), currentColors().link);
    QCOMPARE(image.pixelColor(image.width() - 10, 12), currentColors().selection);
    QCOMPARE(list.palette().color(QPalette::HighlightedText), currentColors().text);
}

void ThemeTest::aScrollBarHasNoArrows()
{
    applyTheme(ThemeMode::Light);
    QScrollBar bar(Qt::Vertical);
    bar.setRange(0, 1000);
    bar.setPageStep(100);
    bar.resize(bar.sizeHint().width(), 300);

    QTest::mouseClick(&bar, Qt::LeftButton, {}, QPoint(bar.width() / 2, 297));
    QCOMPARE(bar.value(), 100);
}

void ThemeTest::accessKeysAppearWithAlt()
{
    applyTheme(ThemeMode::Light);
    QPushButton button(QStringLiteral("&Start"));
    const QImage plain = button.grab().toImage();

    QTest::keyPress(&button, Qt::Key_Alt);
    QVERIFY(button.grab().toImage() != plain);
    QTest::keyRelease(&button, Qt::Key_Alt);
    QCOMPARE(button.grab().toImage(), plain);
}

void ThemeTest::theDesktopsFontWins()
{
    const QFont chosen(QStringLiteral("Cantarell"), 11);
    QCOMPARE(windowFont(chosen), chosen);

    const QFont fallback(QStringLiteral("Sans Serif"), 9);
    const QString roboto = QStringLiteral("Roboto");
    QCOMPARE(windowFont(fallback).family(), QFontDatabase::hasFamily(roboto) ? roboto : fallback.family());
}

} // namespace lockscope

QTEST_MAIN(lockscope::ThemeTest)
#include "tst_theme.moc"
