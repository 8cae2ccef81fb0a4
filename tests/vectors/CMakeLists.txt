# golden.json and the files in proofs/ are what docs/reference/formats.md, docs/reference/proofs.md and the .proto files say: make.py and
# proofs.py, which follow them, make them again.
add_test(NAME vectors.are_what_the_formats_say
         COMMAND ${CMAKE_COMMAND} -P ${CMAKE_CURRENT_SOURCE_DIR}/check.cmake)
set_tests_properties(vectors.are_what_the_formats_say PROPERTIES
                     SKIP_REGULAR_EXPRESSION "skipped: " TIMEOUT 60 LABELS quick)
