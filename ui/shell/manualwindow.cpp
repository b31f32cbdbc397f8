// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/manualwindow.h"

#include "common/style/theme.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/screenroom.h"

#include <QAbstractTextDocumentLayout>
#include <QDesktopServices>
#include <QDir>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListWidget>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextTable>

namespace lockscope {

namespace {

constexpr QSize manualSize { 1040, 720 };
constexpr int manualListWidth = 220;
constexpr int manualMargin = 18;

QString manualFolder() { return QStringLiteral(":/manual/"); }

/// Empty: there is no such page.
QString manualPageText(const QString& page)
{
    QFile file(manualFolder() + page);
    return page.endsWith(u".md") && file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

/// The path within the manual of a link or an image on `page`.
QString manualPathFrom(const QString& page, const QString& target)
{
    return QDir::cleanPath(page + QStringLiteral("/../") + target);
}

/// The guide and then the reference, each in the order of its index page.
QStringList manualPagesInOrder()
{
    static const QRegularExpression entry(
        QStringLiteral(R"(^[|-] \[[^\]]+\]\(([^)]+\.md)\))"), QRegularExpression::MultilineOption);

    QStringList pages;
    for (const QString& index : { QStringLiteral("README.md"), QStringLiteral("reference/README.md") }) {
        pages += index;
        for (auto matches = entry.globalMatch(manualPageText(index)); matches.hasNext();)
            pages += manualPathFrom(index, matches.next().captured(1));
    }
    return pages;
}

/// The anchor that GitHub gives a heading, which the pages use in their links.
QString manualAnchorOf(const QString& heading)
{
    QString anchor;
    for (const QChar character : heading) {
        if (character.isLetterOrNumber() || character == u'-' || character == u'_')
            anchor += character.toLower();
        else if (character == u' ')
            anchor += u'-';
    }
    return anchor;
}

void styleManualBlock(const QTextBlock& block, const QString& page, int imageWidth)
{
    QTextCursor cursor(block);
    QTextBlockFormat format = block.blockFormat();
    if (format.headingLevel() > 0) {
        format.setTopMargin(block.position() == 0 ? 0 : 20);
        format.setBottomMargin(6);
    } else if (format.hasProperty(QTextFormat::BlockCodeLanguage)) {
        format.setBackground(currentColors().window);
        format.setNonBreakableLines(false);
    }
    cursor.setBlockFormat(format);
    QList<std::pair<int, QTextImageFormat>> images;
    for (auto part = block.begin(); !part.atEnd(); ++part) {
        if (part.fragment().charFormat().isImageFormat())
            images.append({ part.fragment().position(), part.fragment().charFormat().toImageFormat() });
    }
    for (auto& [position, image] : images) {
        image.setName(manualFolder() + manualPathFrom(page, image.name()));
        image.setWidth(imageWidth);
        cursor.setPosition(position);
        cursor.setPosition(position + 1, QTextCursor::KeepAnchor);
        cursor.setCharFormat(image);
    }
}

void styleManualTable(QTextTable& table)
{
    QTextTableFormat format = table.format();
    format.setBorderCollapse(true);
    format.setBorder(0);
    format.setCellSpacing(0);
    format.setTopMargin(6);
    format.setBottomMargin(6);
    format.setWidth(QTextLength(QTextLength::PercentageLength, 100));
    table.setFormat(format);
    for (int i = 0; i < table.rows() * table.columns(); ++i) {
        QTextTableCell cell = table.cellAt(i / table.columns(), i % table.columns());
        QTextTableCellFormat look = cell.format().toTableCellFormat();
        look.setPadding(5);
        look.setBottomBorder(1);
        look.setBottomBorderStyle(QTextFrameFormat::BorderStyle_Solid);
        look.setBottomBorderBrush(currentColors().border);
        cell.setFormat(look);
    }
}

void styleManualPage(QTextDocument& document, const QString& page, int imageWidth)
{
    QTextCursor edit(&document);
    edit.beginEditBlock();
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next())
        styleManualBlock(block, page, imageWidth);
    const QList<QTextFrame*> frames = document.rootFrame()->childFrames();
    for (QTextFrame* frame : frames) {
        if (auto* table = qobject_cast<QTextTable*>(frame))
            styleManualTable(*table);
    }
    edit.endEditBlock();
}

} // namespace

ManualWindow::ManualWindow(QWidget* parent)
    : QWidget(parent, Qt::Window)
    , m_search(new QLineEdit(this))
    , m_pages(new QListWidget(this))
    , m_text(new QTextBrowser(this))
{
    setObjectName(QStringLiteral("manualWindow"));
    setWindowTitle(tr("Manual"));
    m_search->setPlaceholderText(tr("Search the manual"));
    m_search->setAccessibleName(m_search->placeholderText());
    addClearButton(m_search);
    m_search->setFixedWidth(manualListWidth);
    m_pages->setAccessibleName(tr("Contents"));
    m_pages->setFixedWidth(manualListWidth);
    m_pages->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_text->setAccessibleName(windowTitle());
    m_text->setOpenLinks(false);
    m_text->document()->setDocumentMargin(manualMargin);
    m_text->document()->setUndoRedoEnabled(false);
    auto* side = addParts(new QVBoxLayout, { m_search, { m_pages, 1 } });
    addParts(new QHBoxLayout(this), { side, { m_text, 1 } });
    listPages();
    connect(m_text, &QTextBrowser::anchorClicked, this, &ManualWindow::followLink);
    connect(m_search, &QLineEdit::textChanged, this, &ManualWindow::search);
    connect(m_search, &QLineEdit::returnPressed, this, &ManualWindow::findNext);
    connect(m_pages, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem* item) {
        if (item && item->data(Qt::UserRole).toString() != m_page && showTopic(item->data(Qt::UserRole).toString()))
            findNext();
    });
    resize(fitToScreen(*this, manualSize));
    m_text->setFocus();
}

void ManualWindow::listPages()
{
    for (const QStringList pages = manualPagesInOrder(); const QString& page : pages) {
        const QString heading = manualPageText(page).section(u'\n', 0, 0);
        auto* item = new QListWidgetItem(heading.startsWith(u"# ") ? heading.sliced(2) : page, m_pages);
        item->setData(Qt::UserRole, page);
    }
}

bool ManualWindow::showTopic(const QString& topic)
{
    const QString page = topic.section(u'#', 0, 0);
    const QString anchor = topic.section(u'#', 1);
    const QString markdown = manualPageText(page);
    if (markdown.isEmpty())
        return false;
    m_page = page;
    m_text->setMarkdown(markdown);
    styleManualPage(*m_text->document(), page, m_text->viewport()->width() - 3 * manualMargin);
    for (int row = 0; row < m_pages->count(); ++row) {
        if (m_pages->item(row)->data(Qt::UserRole).toString() == page)
            m_pages->setCurrentRow(row);
    }
    QTextBlock block = m_text->document()->begin();
    while (!anchor.isEmpty() && block.isValid()
        && (block.blockFormat().headingLevel() == 0 || manualAnchorOf(block.text()) != anchor))
        block = block.next();
    m_topic = block.isValid() ? topic : page;
    if (!block.isValid())
        return false;
    m_text->setTextCursor(QTextCursor(block));
    // The layout is lazy, and the scroll bar has its range only after the whole page is laid out.
    const QAbstractTextDocumentLayout* layout = m_text->document()->documentLayout();
    (void)layout->blockBoundingRect(m_text->document()->lastBlock());
    m_text->verticalScrollBar()->setMaximum(int(layout->documentSize().height()) - m_text->viewport()->height());
    m_text->verticalScrollBar()->setValue(anchor.isEmpty() ? 0 : int(layout->blockBoundingRect(block).top()) - 10);
    return true;
}

void ManualWindow::followLink(const QUrl& link)
{
    if (link.scheme() == u"https" || link.scheme() == u"http")
        QDesktopServices::openUrl(link);
    else if (link.path().isEmpty())
        showTopic(m_page + u'#' + link.fragment());
    else
        showTopic(manualPathFrom(m_page, link.path()) + u'#' + link.fragment());
}

void ManualWindow::search()
{
    for (int row = 0; row < m_pages->count(); ++row) {
        QListWidgetItem* item = m_pages->item(row);
        item->setHidden(
            !manualPageText(item->data(Qt::UserRole).toString()).contains(m_search->text(), Qt::CaseInsensitive));
    }
    m_text->moveCursor(QTextCursor::Start);
    findNext();
}

void ManualWindow::findNext()
{
    if (m_search->text().isEmpty() || m_text->find(m_search->text()))
        return;
    m_text->moveCursor(QTextCursor::Start);
    m_text->find(m_search->text());
}

void ManualWindow::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    // The colors of links and tables are part of the document.
    if (event->type() == QEvent::PaletteChange && !m_topic.isEmpty())
        showTopic(QString(m_topic));
}

void ManualWindow::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape)
        close();
    else if (event->matches(QKeySequence::Find))
        m_search->setFocus(Qt::ShortcutFocusReason);
    else
        QWidget::keyPressEvent(event);
}

} // namespace lockscope
