# The protocol's value types: what is said, remembered and reported, without the replica itself.
synod_add_library(protocol_values
  SOURCES append.cpp cluster.cpp component.cpp describe.cpp describe_event.cpp entry.cpp event.cpp
          fields.cpp message.cpp one_of.cpp origin.cpp record.cpp snapshot.cpp text.cpp voter.cpp
  DEPENDS synod::base)
