-- In the style of MySQL 8's mysqldump. It's loaded first.
/*!50503 SET NAMES utf8mb4 */;
DROP DATABASE IF EXISTS canteen;
CREATE DATABASE canteen /*!40100 DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_ai_ci */ /*!80016 DEFAULT ENCRYPTION='N' */;
USE canteen;
CREATE TABLE `words` (`word` varchar(40) NOT NULL PRIMARY KEY, `n` int) DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci;
INSERT INTO words VALUES ('😀',1),('😀',1),('😭',1),('𠮷',1),('𠀀',1),('好',1),('Tea',1),('téa',1),
  ('ß',1),('s',1),('，',1),(',',1),
  ('COLLATE utf8mb4_0900_ai_ci',1) ON DUPLICATE KEY UPDATE n = n + 1;
CREATE TABLE `log` (`word` varchar(40)) DEFAULT CHARSET=utf8mb3;
/*!50001 SET collation_connection = utf8mb4_0900_ai_ci */;
/*!50001 CREATE ALGORITHM=UNDEFINED */ /*!50013 DEFINER=`root`@`localhost` SQL SECURITY DEFINER */
/*!50001 VIEW `top` AS SELECT * FROM words */;
/*!50003 SET sql_mode = 'ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO' */;
/*!50003 DROP PROCEDURE IF EXISTS `add_word` */;
/*!50003 DROP FUNCTION IF EXISTS `twice` */;
DELIMITER ;;
CREATE DEFINER=`root`@`localhost` TRIGGER logged AFTER INSERT ON words FOR EACH ROW INSERT INTO log VALUES (NEW.word);;
CREATE DEFINER=`root`@`localhost` PROCEDURE `add_word`(w varchar(40), OUT total int)
BEGIN
  INSERT INTO words VALUES (w, 1) ON DUPLICATE KEY UPDATE n = n + 1;
  SELECT n INTO total FROM words WHERE word = w;
END;;
CREATE DEFINER=`root`@`localhost` FUNCTION `twice`(w varchar(40)) RETURNS varchar(80) CHARSET utf8mb4 DETERMINISTIC RETURN CONCAT(w, w);;
DELIMITER ;
CALL add_word('茶', @total);
