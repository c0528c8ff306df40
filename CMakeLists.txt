# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
cmake_minimum_required(VERSION 3.31)
project(csis-studio VERSION 0.4.0 DESCRIPTION "AWS instances and storage, described in YAML" LANGUAGES CXX)

list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/packaging/cmake)
include(GNUInstallDirs)
include(FeatureSummary)
include(CsisOptions)
include(CsisDependencies)
include(CsisRoom)

enable_testing()
csis_room_headers(core USES Qt6::Core HEADERS <QByteArray> <QCoreApplication> <QDateTime> <QDir> <QFile> <QFileInfo> <QHash>
  <QJsonArray> <QJsonDocument> <QJsonObject> <QList> <QMap> <QRegularExpression> <QSet> <QString> <QStringList> <algorithm>
  <array> <expected> <functional> <map> <memory> <optional> <span> <string> <variant> <vector>)
csis_room_headers(widgets USES Qt6::Widgets HEADERS <QAction> <QApplication> <QBoxLayout> <QComboBox> <QHash> <QHeaderView>
  <QJsonObject> <QKeyEvent> <QLabel> <QLineEdit> <QList> <QMap> <QMenu> <QPainter> <QPlainTextEdit> <QPushButton> <QSet>
  <QString> <QStringList> <QTextBlock> <QTimer> <QToolButton> <QTreeView> <algorithm> <expected> <functional> <map> <memory>
  <optional> <span> <string> <variant> <vector>)
set(CSIS_TEST_HEADERS <QByteArray> <QCoreApplication> <QDateTime> <QDir> <QElapsedTimer> <QFile> <QFileInfo> <QHash> <QJsonArray>
  <QJsonDocument> <QJsonObject> <QList> <QMap> <QProcess> <QRegularExpression> <QString> <QTemporaryDir> <QTest> <algorithm>
  <expected> <functional> <memory> <optional> <vector>)
# Never built: packaging/lint gives clang-tidy the flags of this target.
csis_room_headers(lint USES Qt6::Widgets Qt6::Network Qt6::Concurrent Qt6::Svg Qt6::Test KF6::SyntaxHighlighting PkgConfig::libpq
  PkgConfig::libzip HEADERS ${CSIS_TEST_HEADERS})
add_subdirectory(core)
add_subdirectory(workers)
add_subdirectory(widgets)
add_subdirectory(translations)
add_subdirectory(app)
if(CSIS_TESTS)
  add_subdirectory(tests)
endif()
include(CsisInstall)
feature_summary(WHAT ENABLED_FEATURES DISABLED_FEATURES)
