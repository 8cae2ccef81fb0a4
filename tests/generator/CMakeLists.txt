circula_test(generator_test QUICK LINK circula_cli Boost::json)
