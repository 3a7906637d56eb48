# Sets stowage_generated to the directory that contains the SBE headers, stowage_codecs. A release includes them. In a checkout,
# the Java build writes them to the build directory, and again whenever one of its inputs changes.
get_filename_component(stowage_root ${CMAKE_CURRENT_LIST_DIR}/../.. ABSOLUTE)
get_filename_component(stowage_generated ${CMAKE_CURRENT_LIST_DIR}/../generated ABSOLUTE)
if(EXISTS ${stowage_generated}/stowage_codecs)
  return()
elseif(NOT EXISTS ${stowage_root}/codecs/pom.xml)
  message(FATAL_ERROR "There is no ${stowage_generated}. Use the directory cpp of a release's tarball, or a whole checkout.")
endif()

set(stowage_generated ${CMAKE_CURRENT_BINARY_DIR}/generated)
set(stamp ${stowage_generated}/complete)
set(is_outdated FALSE)
foreach(input pom.xml codecs/pom.xml codecs/src/main/resources/io/stowage/codecs/stowage-schema.xml
              codecs/src/main/generators/CppCodecs.java codecs/src/main/generators/cpp-messages.txt)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${stowage_root}/${input})
  if(${stowage_root}/${input} IS_NEWER_THAN ${stamp})
    set(is_outdated TRUE)
  endif()
endforeach()
if(NOT is_outdated)
  return()
endif()

message(STATUS "Generating Stowage's codecs with Maven")
file(REMOVE_RECURSE ${stowage_generated})
execute_process(
  COMMAND ./mvnw -B -ntp -q -f codecs -Ppackages exec:exec@cpp-codecs -Dcpp.codecs.directory=${stowage_generated}
  WORKING_DIRECTORY ${stowage_root}
  RESULT_VARIABLE status
  OUTPUT_VARIABLE output
  ERROR_VARIABLE output)
if(NOT status EQUAL 0)
  message(FATAL_ERROR "Stowage's codecs could not be generated. In a checkout, that needs a JDK 25. "
                      "The directory cpp of a release's tarball includes them, and needs no JDK.\n${output}")
endif()
file(TOUCH ${stamp})
