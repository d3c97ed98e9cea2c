synod_add_executable(synod-console
  SOURCES cluster.cpp console.cpp console_showing.cpp data_directory.cpp decree.cpp disk.cpp
          links.cpp main.cpp proposer.cpp server.cpp server_watching.cpp settings.cpp trace.cpp
          wording.cpp words.cpp
  DEPENDS examples_common synod::simulation)
