// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/overviewpage.h"

#include "common/presentation.h"
#include "common/settings.h"
#include "common/style/buttonroles.h"
#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/urgencytone.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/environmentstrip.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/shortening.h"
#include "common/widgets/viewsetup.h"
#include "connections/locklink.h"
#include "tab/mainmenu.h"

#include <QGuiApplication>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTreeWidget>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int overviewWidth = 880;
constexpr int overviewLogoSize = 56;
constexpr int overviewIconSize = 16;
constexpr int overviewRowPadding = 12;

enum OverviewColumn : quint8 { OpenName, OpenEnvironment, OpenHealth, OpenLocks, OpenProblems, OpenAlerts };

/// A list below a heading, as high as its rows where there is room. Hiding the list's parent hides both.
QWidget* overviewSection(const QString& title, QTreeWidget* list)
{
    auto* section = new QWidget;
    list->setAccessibleName(title);
    list->setAllColumnsShowFocus(true);
    list->setTextElideMode(Qt::ElideMiddle);
    list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list->viewport()->setCursor(Qt::PointingHandCursor);
    list->header()->setStretchLastSection(false);
    list->header()->setSectionsMovable(false);
    list->header()->setMinimumSectionSize(72);
    list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    markShortenedColumns(list, { 0 });
    addParts(flushLayout<QVBoxLayout>(section), { headingLabel(title, section), list });
    return section;
}

void fitOverviewSection(QTreeWidget* list)
{
    const int rows = list->topLevelItemCount();
    const int rowHeight = list->fontMetrics().height() + overviewRowPadding;
    if (rows > 0) // all rows have the height of the first
        list->topLevelItem(0)->setSizeHint(0, { 0, rowHeight });
    const int frame = list->header()->sizeHint().height() + 2 * list->frameWidth();
    list->setMinimumHeight(frame + std::min(rows, 2) * rowHeight);
    list->setMaximumHeight(frame + rows * rowHeight);
    list->parentWidget()->setMaximumHeight(
        list->parentWidget()->layout()->totalMinimumSize().height() + list->maximumHeight() - list->minimumHeight());
    list->parentWidget()->setVisible(rows > 0);
}

void showOverviewEnvironment(QTreeWidgetItem* row, Environment environment)
{
    row->setText(OpenEnvironment, environmentWord(environment));
    const bool isDark = isDarkPalette(QGuiApplication::palette());
    row->setForeground(OpenEnvironment, environmentColor(environment).lighter(isDark ? 170 : 100));
}

void showOverviewCount(QTreeWidgetItem* row, int column, std::optional<qsizetype> count, bool isExact, Tone toneIfAny)
{
    const ThemeColors& colors = currentColors();
    const QString number = QLocale().toString(count.value_or(0));
    row->setText(column,
        !count        ? OverviewPage::tr("unknown")
            : isExact ? number
                      : OverviewPage::tr("%1 so far").arg(number));
    row->setData(column, Qt::UserRole, count ? QVariant(qlonglong(*count)) : QVariant());
    row->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);
    const bool isLoud = count > 0 && toneIfAny != Tone::Neutral;
    row->setForeground(column, isLoud ? colors.tone(toneIfAny) : count ? colors.text : colors.muted);
    row->setFont(column, boldFont(row->font(column), isLoud));
}

void showOverviewProblems(QTreeWidgetItem* row, const ProblemTally& tally)
{
    const std::optional<qsizetype> count = tally.isKnown() ? std::optional(tally.problems) : std::nullopt;
    showOverviewCount(row, OpenProblems, count, true, urgencyTone(tally.worst));
    const bool isOpen = count && tally.state != ProblemTally::State::Complete;
    const QString text = isOpen ? OverviewPage::tr("%1 so far").arg(problemCountText(tally)) : problemCountText(tally);
    row->setText(
        OpenProblems, count && tally.quietSinceMs != 0 ? OverviewPage::tr("%1; no lock activity").arg(text) : text);
}

} // namespace

OverviewPage::OverviewPage(
    const ActionRegistry& registry, Settings& settings, const SavedConnectionsFile& book, QWidget* parent)
    : QWidget(parent)
    , m_settings(settings)
    , m_book(book)
    , m_registry(registry)
    , m_menus(makeMainMenus(registry, {}, this))
    , m_notice(new MessageStrip(this))
    , m_uri(new QLineEdit(this))
    , m_open(new QTreeWidget(this))
    , m_known(new QTreeWidget(this))
    , m_reading(this, &OverviewPage::readBook, [this](const BookRead& read) { showBook(read); })
{
    setObjectName(QStringLiteral("overviewPage"));
    setWindowTitle(QStringLiteral("Lockscope"));
    setFocusProxy(m_uri);
    m_notice->setClosable(true);
    buildLists();
    auto* column = new QWidget(this);
    column->setMaximumWidth(overviewWidth);
    auto* layout = addParts(flushLayout<QVBoxLayout>(column, 12), { boxStretch(1), buildHeader() });
    m_opener = buildOpener();
    addParts(layout,
        { m_opener, m_notice, { overviewSection(tr("Open deployments"), m_open), 200 },
            { overviewSection(tr("Saved and recent connections"), m_known), 100 }, boxStretch(3) });
    addParts(paddedLayout<QHBoxLayout>(this, { pageMargin, widePaneMargin, pageMargin, widePaneMargin }),
        { boxStretch(1), { column, 1000 }, boxStretch(1) });
    connect(&Presentation::instance(), &Presentation::changed, this, &OverviewPage::followPresentation);
    followPresentation();
    fillDeployments();
    m_known->header()->setSectionResizeMode(2, QHeaderView::Stretch);
    markShortenedColumns(m_known, { 0, 2 });
    fitOverviewSection(m_known);
}

QLayout* OverviewPage::buildHeader()
{
    auto* logo = new QLabel(this);
    logo->setPixmap(
        tintedPixmap(QStringLiteral("lockscope"), currentColors().text, overviewLogoSize, devicePixelRatioF()));
    auto* title = new QLabel(QStringLiteral("Lockscope"), this);
    makeBold(title);
    scaleFont(title, 2);
    QLabel* motto = mutedLabel(tr("Inspect and safely release distributed locks in Redis."), this);
    auto* texts = spacedLayout<QVBoxLayout>(0);
    addParts(texts, { title, motto });
    auto* header = new QHBoxLayout;
    header->setContentsMargins(0, 0, 0, controlSpacing);
    addParts(header, { logo, { texts, 1 } });
    return header;
}

QWidget* OverviewPage::buildOpener()
{
    auto* opener = new QWidget(this);
    m_uri->setObjectName(QStringLiteral("overviewUri"));
    m_uri->setAccessibleName(tr("Redis URI"));
    m_uri->setPlaceholderText(tr("Paste a URI, such as redis://user:password@host:6379/0"));
    auto* open = new QPushButton(tr("Connect"), opener);
    markPrimary(open);
    open->setObjectName(QStringLiteral("overviewConnect"));
    open->setMinimumWidth(110);
    connect(m_uri, &QLineEdit::returnPressed, open, &QPushButton::click);
    connect(open, &QPushButton::clicked, this, [this] {
        if (m_uri->text().trimmed().isEmpty())
            m_registry.action(ActionId::Connect)->trigger();
        else
            openTyped(m_uri->text().trimmed());
    });
    auto* address = addParts(new QHBoxLayout, { { m_uri, 1 }, open });
    auto* others = new QHBoxLayout;
    for (const auto& [id, text] : { std::pair(ActionId::Connect, tr("New connection…")),
             std::pair(ActionId::Connections, tr("Saved connections…")),
             std::pair(ActionId::OpenRecording, tr("Open recording…")),
             std::pair(ActionId::TrySandbox, tr("Try the sandbox")) }) {
        QAction* action = m_registry.action(id);
        auto* button = new QPushButton(
            id == ActionId::Connect ? themedIcon(QStringLiteral("add")) : action->icon(), text, opener);
        button->setObjectName(action->objectName() + QStringLiteral("Button"));
        connect(button, &QPushButton::clicked, action, &QAction::trigger);
        others->addWidget(button);
    }
    auto* layout = flushLayout<QVBoxLayout>(opener, 8);
    layout->addLayout(address);
    QLabel* forms = textLabel(tr("Lockscope also accepts host:port, a redis-cli command, and URIs for TLS, Sentinel, "
                                 "Cluster and Unix sockets. Press F1 for the manual."),
        opener);
    forms->setForegroundRole(QPalette::PlaceholderText);
    layout->addWidget(forms);
    layout->addSpacing(6);
    layout->addLayout(others);
    return opener;
}

void OverviewPage::buildLists()
{
    m_open->setObjectName(QStringLiteral("openDeployments"));
    setUpList(m_open, {}, { tr("Name"), tr("Environment"), tr("Status"), tr("Locks"), tr("Problems"), tr("Alerts") });
    for (const int column : { OpenLocks, OpenProblems, OpenAlerts })
        m_open->headerItem()->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);
    m_known->setObjectName(QStringLiteral("knownConnections"));
    setUpList(m_known, {}, { tr("Name"), tr("Environment"), tr("Address") });
    for (const auto signal : { &QTreeWidget::itemClicked, &QTreeWidget::itemActivated }) {
        // Some desktops send both signals for one click. After the first one, this page is hidden.
        connect(m_open, signal, this, [this](QTreeWidgetItem* row) {
            if (isVisible())
                Q_EMIT deploymentChosen(m_open->indexOfTopLevelItem(row));
        });
        connect(m_known, signal, this, [this](QTreeWidgetItem* row) {
            const int index = m_known->indexOfTopLevelItem(row);
            if (isVisible() && index < m_saved.size())
                Q_EMIT savedChosen(SavedConnection(m_saved.at(index)));
            else if (isVisible())
                Q_EMIT addressChosen(QList(m_recent.at(index - m_saved.size())));
        });
    }
}

void OverviewPage::followPresentation()
{
    const bool showsHosts = !Presentation::isOn();
    m_opener->setVisible(showsHosts);
    if (!showsHosts)
        m_notice->showMessage(Tone::Info, tr("Tokens and hosts are hidden until you press F8 again."));
    else
        m_notice->clear();
    if (isVisible() || !showsHosts)
        reloadConnections();
}

void OverviewPage::openTyped(const QString& text)
{
    m_notice->clear();
    if (isLockLink(text)) {
        m_uri->clear();
        Q_EMIT linkChosen(text);
        return;
    }
    const Result<QList<ConnectionSpec>> masters = parseConnectionUris(text);
    if (!masters)
        return m_notice->showError(masters.error());
    m_uri->setText({}); // unlike clear(), this also drops a password from the undo history
    Q_EMIT addressTyped(*masters, text);
}

void OverviewPage::returnAddress(const QString& text, const Error& error)
{
    m_uri->setText(text);
    m_uri->setFocus(Qt::OtherFocusReason);
    m_notice->showError(error);
}

void OverviewPage::setDeployments(const QList<TabSummary>& deployments)
{
    m_deployments = deployments;
    if (isVisible())
        fillDeployments();
}

// Rows are updated in place, so that the selection and a click in progress survive.
void OverviewPage::fillDeployments()
{
    while (m_open->topLevelItemCount() > m_deployments.size())
        delete m_open->topLevelItem(m_open->topLevelItemCount() - 1);
    for (int i = 0; i < m_deployments.size(); ++i) {
        const TabSummary& tab = m_deployments.at(i);
        QTreeWidgetItem* row = i < m_open->topLevelItemCount() ? m_open->topLevelItem(i) : new QTreeWidgetItem(m_open);
        const HealthLook look = healthLook(tab.health);
        const QColor color = currentColors().tone(look.tone);
        row->setText(OpenName, tab.name);
        row->setToolTip(OpenName, plainTip(tab.address));
        showOverviewEnvironment(row, tab.environment);
        row->setText(OpenHealth, look.text);
        row->setForeground(OpenHealth, color);
        row->setData(
            OpenHealth, Qt::DecorationRole, tintedPixmap(look.icon, color, overviewIconSize, devicePixelRatioF()));
        showOverviewCount(row, OpenLocks, tab.locks, tab.health == TabHealth::Live, Tone::Neutral);
        showOverviewProblems(row, tab.tally);
        showOverviewCount(row, OpenAlerts, tab.alerts, true, tab.alertTone());
    }
    fitOverviewSection(m_open);
}

void OverviewPage::reloadConnections()
{
    if (!Presentation::isOn())
        return m_reading.start({ m_book });

    m_reading.forget();
    m_saved.clear();
    m_recent.clear();
    m_rows.clear();
    fillKnown();
}

void OverviewPage::readBook(BookRead& job)
{
    job.book = job.file.load();
    if (!job.book)
        return;

    std::ranges::stable_sort(job.book->connections, std::greater(), &SavedConnection::lastUsedMs);
    for (const SavedConnection& saved : std::as_const(job.book->connections)) {
        const QString name = cleanLine(saved.group.isEmpty() ? saved.name : saved.group + u'/' + saved.name);
        job.rows.append({ name, saved.uris().join(u' '), saved.environment });
    }
}

void OverviewPage::showBook(const BookRead& read)
{
    if (!read.book)
        m_notice->showError(read.book.error());
    const qsizetype savedBefore = m_saved.size();
    m_saved = read.book ? read.book->connections : QList<SavedConnection>();
    m_recent.clear();

    QList<KnownRow> rows = read.rows;
    for (const QStringList recent = m_settings.recentUris(); const QString& uris : recent) {
        Result<QList<ConnectionSpec>> masters = parseConnectionUris(uris);
        const bool isSaved = std::ranges::find(read.rows, uris, &KnownRow::uris) != read.rows.cend();
        if (isSaved || !masters || masters->first().topology == Topology::Sandbox)
            continue;
        for (ConnectionSpec& master : *masters)
            master.settleLoneWord(); // in a stored `user@host`, the word is not a password
        m_recent += *masters;
        rows.append({ cleanLine(masters->first().endpoint().text()), uris, m_settings.environmentOf(*masters) });
    }

    // The click that activates the window also starts a read, and must not lose its row.
    if (std::exchange(m_rows, rows) != rows || savedBefore != m_saved.size())
        fillKnown();
}

void OverviewPage::fillKnown()
{
    const QIcon savedIcon = themedIcon(QStringLiteral("server"));
    const QIcon recentIcon = themedIcon(QStringLiteral("history"));
    QList<QTreeWidgetItem*> items;
    for (const KnownRow& known : std::as_const(m_rows)) {
        auto* row = new QTreeWidgetItem({ known.name, {}, known.uris });
        row->setIcon(0, items.size() < m_saved.size() ? savedIcon : recentIcon);
        row->setToolTip(2, plainTip(known.uris));
        row->setForeground(2, currentColors().muted);
        showOverviewEnvironment(row, known.environment);
        items += row;
    }

    m_known->clear();
    m_known->addTopLevelItems(items);
    fitOverviewSection(m_known);
}

void OverviewPage::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    fillDeployments();
    reloadConnections();
}

void OverviewPage::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        fillKnown();
    // A dialog that has just closed may have saved a connection.
    const bool isActivated = event->type() == QEvent::ActivationChange && isActiveWindow();
    if (isVisible() && (isActivated || event->type() == QEvent::PaletteChange)) {
        fillDeployments();
        reloadConnections();
    }
}

} // namespace lockscope
