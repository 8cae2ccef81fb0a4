circula_test(generator_test LABEL quick LINK circula_cli Boost::json)
